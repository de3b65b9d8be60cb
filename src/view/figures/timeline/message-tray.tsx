import type { VNode } from 'preact';
import { toMoveAttribute, type OfferedMove } from '#view/figures/board-model/move-choices.ts';
import { envelopePath } from './envelope.ts';
import type { BoardFault } from './faults.ts';
import { preventFocusChange } from './move-offer.ts';
import type { SlottedButton } from './slots.ts';
import styles from './timeline-board.module.css';
import type { TrayButton } from './tray-buttons.ts';
import { preventNameBreaks } from './name-breaks.ts';

interface MessageTrayProps {
  readonly buttons: readonly SlottedButton<TrayButton>[];
  readonly rows: number;
  /** The node indexes, from left to right. */
  readonly lanes: readonly number[];
  /** The fault that's waiting for a target, if any. */
  readonly fault: BoardFault | undefined;
  readonly hintedMove: OfferedMove | undefined;
  readonly onPress: (button: TrayButton) => void;
}

/** If there are more rows than this, the tray scrolls. */
export const MAX_VISIBLE_TRAY_ROWS = 4;

const Envelope = (): VNode => (
  <svg class={styles.envelope} viewBox="-8 -6 16 12">
    <path d={envelopePath([0, 0])} />
  </svg>
);

/**
 * The buttons at the bottom of the lanes. Slots are numbered from the bottom, so adding a row doesn't move any button.
 */
export function MessageTray({ buttons, rows, lanes, fault, hintedMove, onPress }: MessageTrayProps): VNode {
  return (
    <div
      class={styles.rows}
      data-scrolls={rows > MAX_VISIBLE_TRAY_ROWS}
      aria-hidden="true"
      tabIndex={-1}
      onMouseDown={preventFocusChange}
    >
      <div
        class={styles.tray}
        style={{ '--rows': `${rows}`, '--columns': `${lanes.length}` }}
        data-aims={fault}
        data-narrow={lanes.length > 2}
      >
        {buttons.map((button) => (
          <button
            key={button.key}
            type="button"
            tabIndex={-1}
            style={{ gridArea: `${rows - button.slot} / ${lanes.indexOf(button.group) + 1}` }}
            data-kind={button.kind}
            data-lane={button.group}
            data-idle={button.isIdle}
            data-shown={hintedMove !== undefined && button.move === hintedMove}
            data-makes={toMoveAttribute(button.move)}
            data-off={!button.move}
            // Ignore double taps here, because the app's guard only loads on a page's first tap, which may be this one.
            onClick={({ detail }) => detail < 2 && onPress(button)}
          >
            {fault === 'drop' ? '✕ ' : button.kind === 'message' && <Envelope />}
            {preventNameBreaks(button.label)} {button.detail && <small>{preventNameBreaks(button.detail)}</small>}
          </button>
        ))}
      </div>
    </div>
  );
}
