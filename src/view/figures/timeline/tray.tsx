/** The buttons below the lanes. */
import type { Fault } from './faults.ts';
import css from './timeline-board.module.css';
import { ROWS_IN_VIEW, type SlottedButton, type TrayButton } from './tray-buttons.ts';
import { unbroken } from './unbroken.ts';

export interface Slots {
  readonly buttons: readonly SlottedButton[];
  readonly rows: number;
}

interface TrayProps extends Slots {
  readonly lanes: readonly number[];
  readonly fault: Fault | undefined;
  readonly shown: number | undefined;
  readonly onPress: (button: TrayButton) => void;
}

/** A button that screen readers cannot see must not take the focus. */
export const keepFocus = (event: Event): void => event.preventDefault();

/** Up to so many lanes are wide enough for their buttons. */
const ROOMY_LANES = 3;
const SHORT_LABEL = 12;

/** In a narrow lane, a long label also takes some of the free slots on both sides. */
function canSpread(
  { node, slot, label }: SlottedButton,
  all: readonly SlottedButton[],
  lanes: readonly number[],
): boolean {
  const place = lanes.indexOf(node);
  const isFree = (lane: number | undefined): boolean =>
    lane !== undefined && !all.some((other) => other.node === lane && other.slot === slot);
  return (
    lanes.length > ROOMY_LANES && label.length > SHORT_LABEL && isFree(lanes[place - 1]) && isFree(lanes[place + 1])
  );
}

export const Tray = ({ buttons, rows, lanes, fault, shown, onPress }: TrayProps) => (
  <div class={css.rows} data-scrolls={rows > ROWS_IN_VIEW} aria-hidden="true" tabIndex={-1} onMouseDown={keepFocus}>
    <div class={css.tray} style={{ '--rows': `${rows}` }} data-aims={fault}>
      {buttons.map((button) => (
        <button
          key={button.key}
          type="button"
          tabIndex={-1}
          style={{ gridArea: `${rows - button.slot} / ${lanes.indexOf(button.node) + 1}` }}
          data-kind={button.kind}
          data-lane={button.node}
          data-idle={button.isIdle}
          data-shown={shown !== undefined && button.index === shown}
          data-wide={canSpread(button, buttons, lanes)}
          data-makes={button.index}
          data-off={button.index === undefined}
          // The app's guard against double taps only loads with the first tap on a page, which may be this one.
          onClick={({ detail }) => detail < 2 && onPress(button)}
        >
          {fault === 'drop' && '✕ '}
          {unbroken(button.label)} {button.detail && <small>{unbroken(button.detail)}</small>}
        </button>
      ))}
    </div>
  </div>
);
