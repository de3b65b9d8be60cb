import type { VNode } from 'preact';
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
  readonly lanes: readonly number[];
  readonly fault: BoardFault | undefined;
  readonly shown: number | undefined;
  readonly onPress: (button: TrayButton) => void;
}

/** More rows scroll. */
export const MAX_VISIBLE_TRAY_ROWS = 4;

const Envelope = (): VNode => (
  <svg class={styles.envelope} viewBox="-8 -6 16 12">
    <path d={envelopePath([0, 0])} />
  </svg>
);

/** Slots count from the bottom, so that a further row moves no button. */
export function MessageTray({ buttons, rows, lanes, fault, shown, onPress }: MessageTrayProps): VNode {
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
            data-shown={shown !== undefined && button.index === shown}
            data-makes={button.index}
            data-off={button.index === undefined}
            // The app's guard against double taps only loads with the first tap on a page, which may be this one.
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
