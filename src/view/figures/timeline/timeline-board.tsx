/**
 * A game that is played on its timeline: the past, a strip with the present, and a button for each move. It knows
 * nothing of goals. The buttons are for fingers, while the keyboard and screen readers have the list of moves.
 */
import type { ComponentChildren } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { MoveList } from '#figures/stage/move-list.tsx';
import type { Hidden } from '#figures/stage/tags.ts';
import type { BoardState } from '#simulator/board.ts';
import { FAULTS, faultsAmong, type Fault } from './faults.ts';
import { Present } from './present.tsx';
import type { Story } from './story.ts';
import css from './timeline-board.module.css';
import { Timeline } from './timeline.tsx';
import { slotted, trayButtons, type Offer, type SlottedButton, type TrayButton } from './tray-buttons.ts';
import type { Budget } from '#simulator/world.ts';
import { FaultRow } from './fault-row.tsx';
import { Tray, type Slots } from './tray.tsx';

/** What stays the same during a game. */
export interface BoardSetting {
  /** The facts that the strip leaves out. */
  readonly hides: Hidden;
  readonly showsDisk: boolean;
  /** The faults that have a button even while they are not possible. */
  readonly faults: readonly Fault[];
}

interface TimelineBoardProps extends Offer {
  readonly story: Story;
  readonly before: BoardState | undefined;
  readonly setting: BoardSetting;
  /** If it is given, each fault says how many are left. */
  readonly budget?: Budget;
  /** The index of the move that a hint points at. */
  readonly shown?: number | undefined;
  readonly onMove: (index: number) => void;
  /** A game that is over has no buttons, and one that is won shows only its story. */
  readonly isOver?: boolean;
  readonly isWon?: boolean;
  /** Stands above the buttons, so that it can come and go without moving them. */
  readonly children?: ComponentChildren;
  /** Stands below the board, unless that has something to say about a tap. */
  readonly caption: ComponentChildren;
}

/** A tap that has made no move. It only counts in the position in which it was made, and until a hint. */
interface Tap {
  readonly state: BoardState;
  readonly shown: number | undefined;
  readonly words: string | undefined;
  readonly fault?: Fault;
}

const NONE = [] as const;

export function TimelineBoard(props: TimelineBoardProps) {
  const { story, state, before, setting, budget, shown, onMove, isOver = false, isWon, caption, children } = props;
  const { lanes } = story;
  const [moves, forbidden = NONE] = isOver ? [NONE] : [props.moves, props.forbidden];
  const [lastTap, setTap] = useState<Tap>();
  const tap = lastTap?.state === state && lastTap.shown === shown ? lastTap : undefined;
  const possible = faultsAmong(moves.flatMap(({ handles }) => handles));
  const slots = useSlots({ state, moves, forbidden }, tap?.fault);
  const choose = (fault: Fault): void => {
    const { label, question } = FAULTS[fault];
    if (fault === tap?.fault) setTap(undefined);
    else if (possible.includes(fault))
      setTap({ state, shown, fault, words: `${question} Tap it, or tap “${label}” again to cancel.` });
    else setTap({ state, shown, words: whyNot(fault, props) });
  };
  const press = ({ index, refusal }: TrayButton): void => {
    if (index === undefined) setTap({ ...tap, state, shown, words: refusal });
    else onMove(index);
  };
  return (
    <div class={css.board} data-board data-over={isOver}>
      <Timeline story={story} title="The run so far" scrolls>
        {!isWon && <Present {...setting} {...{ state, before, lanes }} />}
        {children}
        {/* Each position has new buttons, because the app ignores the second half of a double tap only on another control. */}
        {!isOver && (
          <Tray key={story.moves.length} {...slots} {...{ lanes, shown }} fault={tap?.fault} onPress={press} />
        )}
      </Timeline>
      <FaultRow
        {...{ possible, budget }}
        faults={isOver ? NONE : [...new Set([...setting.faults, ...possible])]}
        chosen={tap?.fault}
        shown={faultsAmong(moves.find(({ index }) => index === shown)?.handles ?? NONE)[0]}
        onChoose={choose}
      />
      <MoveList {...{ moves, forbidden, onMove }} />
      <div class={css.caption}>{tap?.words ?? caption}</div>
    </div>
  );
}

function whyNot(fault: Fault, { state, forbidden, budget }: TimelineBoardProps): string {
  const refusal = `You can’t ${FAULTS[fault].label.toLowerCase()}`;
  if (budget?.[FAULTS[fault].budget] === 0) return `${refusal} again, because this round allows no more.`;
  if ((fault === 'drop' || fault === 'duplicate') && state.messages.length === 0)
    return `${refusal} now, because nothing is on its way.`;
  return forbidden?.find(({ handle }) => faultsAmong([handle]).includes(fault))?.rule ?? `${refusal} now.`;
}

/** The targets of a fault only borrow their slots, so every button is back in its place afterwards. */
function useSlots(offer: Offer, fault: Fault | undefined): Slots {
  const usual = useRef<readonly SlottedButton[]>(NONE);
  usual.current = slotted(trayButtons(offer), usual.current);
  const buttons = fault ? slotted(trayButtons(offer, fault), usual.current) : usual.current;
  return { buttons, rows: 1 + Math.max(0, ...[...usual.current, ...buttons].map(({ slot }) => slot)) };
}
