/**
 * A game that is played on its timeline: the past, a strip with the present, and a button for each move. It knows
 * nothing of goals. The buttons are for fingers, while the keyboard and screen readers have the list of moves.
 */
import type { ComponentChildren } from 'preact';
import { useRef, useState } from 'preact/hooks';
import type { BoardMove } from '#figures/play/board-move.ts';
import { MoveList } from '#figures/stage/move-list.tsx';
import type { Hidden } from '#figures/stage/tags.ts';
import type { BoardState } from '#simulator/board.ts';
import { FAULTS, faultsAmong, type Fault } from './faults.ts';
import { Present } from './present.tsx';
import type { Story } from './story.ts';
import css from './timeline-board.module.css';
import { Timeline } from './timeline.tsx';
import { slotted, trayButtons, type SlottedButton, type TrayButton } from './tray-buttons.ts';

/** What stays the same during a game. */
export interface BoardSetting {
  /** The facts that the strip leaves out. */
  readonly hides: Hidden;
  readonly showsDisk: boolean;
  /** The faults that have a button even while they are not possible. */
  readonly faults: readonly Fault[];
}

interface TimelineBoardProps {
  readonly story: Story;
  readonly state: BoardState;
  readonly before: BoardState | undefined;
  readonly setting: BoardSetting;
  readonly moves: readonly BoardMove[];
  readonly onMove: (index: number) => void;
  /** A game that is over shows only its story. */
  readonly isOver: boolean;
  /** Stands below the board, unless that has something to say about a tap. */
  readonly caption: ComponentChildren;
}

/** A tap that has made no move. It only counts in the position in which it was made. */
interface Tap {
  readonly state: BoardState;
  readonly words: string | undefined;
  readonly fault?: Fault;
}

const NONE = [] as const;

export function TimelineBoard({ story, state, before, setting, moves, onMove, isOver, caption }: TimelineBoardProps) {
  const [lastTap, setTap] = useState<Tap>();
  const tap = lastTap?.state === state ? lastTap : undefined;
  const possible = faultsAmong(moves.flatMap(({ handles }) => handles));
  const faults = isOver ? NONE : [...new Set([...setting.faults, ...possible])];
  const { buttons, rows } = useSlots(state, moves, tap?.fault);
  const choose = (fault: Fault): void => {
    const { label, question } = FAULTS[fault];
    if (fault === tap?.fault) setTap(undefined);
    else if (possible.includes(fault))
      setTap({ state, fault, words: `${question} Tap it, or tap “${label}” again to cancel.` });
    else setTap({ state, words: `You cannot ${label.toLowerCase()} now.` });
  };
  const press = ({ index, refusal }: TrayButton): void => {
    if (index === undefined) setTap({ state, words: refusal });
    else onMove(index);
  };
  return (
    <div class={css.board} data-board data-over={isOver}>
      <Timeline story={story} title="The run so far" scrolls>
        {!isOver && <Present {...setting} {...{ state, before }} lanes={story.lanes} />}
        {!isOver && <Tray {...{ buttons, rows }} lanes={story.lanes} fault={tap?.fault} onPress={press} />}
      </Timeline>
      {faults.length > 0 && (
        <div class={css.faults} aria-hidden="true" onMouseDown={keepFocus}>
          {faults.map((fault) => (
            <button
              key={fault}
              type="button"
              tabIndex={-1}
              data-fault={fault}
              data-chosen={fault === tap?.fault}
              data-off={!possible.includes(fault)}
              onClick={() => choose(fault)}
            >
              {FAULTS[fault].label}
            </button>
          ))}
        </div>
      )}
      <MoveList moves={isOver ? NONE : moves} forbidden={NONE} onMove={onMove} />
      <p class={css.caption}>{tap?.words ?? caption}</p>
    </div>
  );
}

/** A button that screen readers cannot see must not take the focus. */
const keepFocus = (event: Event): void => event.preventDefault();

interface Slots {
  readonly buttons: readonly SlottedButton[];
  readonly rows: number;
}

/** The targets of a fault only borrow their slots, so every button is back in its place afterwards. */
function useSlots(state: BoardState, moves: readonly BoardMove[], fault: Fault | undefined): Slots {
  const usual = useRef<readonly SlottedButton[]>(NONE);
  usual.current = slotted(trayButtons(state, moves), usual.current);
  const buttons = fault ? slotted(trayButtons(state, moves, fault), usual.current) : usual.current;
  return { buttons, rows: 1 + Math.max(0, ...[...usual.current, ...buttons].map(({ slot }) => slot)) };
}

interface TrayProps extends Slots {
  readonly lanes: readonly number[];
  readonly fault: Fault | undefined;
  readonly onPress: (button: TrayButton) => void;
}

/** Up to so many lanes are wide enough for their buttons. */
const ROOMY_LANES = 3;

/** In a narrow lane, a button also takes some of the free slots on both sides. */
function canSpread({ node, slot }: SlottedButton, all: readonly SlottedButton[], lanes: readonly number[]): boolean {
  const place = lanes.indexOf(node);
  const isFree = (lane: number | undefined): boolean =>
    lane !== undefined && !all.some((other) => other.node === lane && other.slot === slot);
  return lanes.length > ROOMY_LANES && isFree(lanes[place - 1]) && isFree(lanes[place + 1]);
}

const Tray = ({ buttons, rows, lanes, fault, onPress }: TrayProps) => (
  <div class={css.tray} style={{ '--rows': `${rows}` }} aria-hidden="true" data-aims={fault} onMouseDown={keepFocus}>
    {buttons.map((button) => (
      <button
        key={button.key}
        type="button"
        tabIndex={-1}
        style={{ gridArea: `${rows - button.slot} / ${lanes.indexOf(button.node) + 1}` }}
        data-kind={button.kind}
        data-wide={canSpread(button, buttons, lanes)}
        data-makes={button.index}
        data-off={button.index === undefined}
        onClick={() => onPress(button)}
      >
        {fault === 'drop' && '✕ '}
        {button.label} {button.detail && <small>{button.detail}</small>}
      </button>
    ))}
  </div>
);
