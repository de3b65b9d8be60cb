import type { VNode } from 'preact';
import { toMoveAttribute } from '#view/figures/board-model/move-choices.ts';
import type { ActionButton } from './action-buttons.ts';
import type { BoardFault } from './faults.ts';
import { preventFocusChange } from './move-offer.ts';
import type { SlottedButton } from './slots.ts';
import styles from './timeline-board.module.css';
import { preventNameBreaks } from './name-breaks.ts';

interface ActionGridProps {
  readonly buttons: readonly SlottedButton<ActionButton>[];
  readonly columns: number;
  readonly rows: number;
  /** The fault that's waiting for the player to tap a target. */
  readonly selectedFault: BoardFault | undefined;
  /** Whether a hint points at the button. */
  readonly isHinted: (button: ActionButton) => boolean;
  readonly onPress: (button: ActionButton) => void;
}

/** The grid of action buttons. It's for touch and mouse only, so screen readers just get details such as "2 left". */
export function ActionGrid({ buttons, columns, rows, selectedFault, isHinted, onPress }: ActionGridProps): VNode {
  return (
    <>
      <div
        class={styles.actions}
        style={{ '--rows': `${rows}`, '--columns': `${columns}` }}
        aria-hidden="true"
        onMouseDown={preventFocusChange}
      >
        {buttons.map((button) => (
          <button
            key={button.key}
            type="button"
            tabIndex={-1}
            style={{ gridArea: `${1 + Math.floor(button.slot / columns)} / ${1 + (button.slot % columns)}` }}
            data-kind="action"
            data-fault={button.fault}
            data-chosen={selectedFault !== undefined && button.fault === selectedFault}
            data-shown={isHinted(button)}
            data-makes={toMoveAttribute(button.move)}
            data-off={button.isDisabled}
            onClick={() => onPress(button)}
          >
            {preventNameBreaks(button.label)} {button.detail && <small>{button.detail}</small>}
          </button>
        ))}
      </div>
      <p class="hidden-text">{buttons.map(({ label, detail }) => detail && `${label}: ${detail}. `)}</p>
    </>
  );
}
