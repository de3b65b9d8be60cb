/** The messages on the board: a chip for each send, the routes of the selected one, and the fold with all the rest. */
import { formatCount } from '#base/plural.ts';
import type { Point } from '#content/figures/drawing.ts';
import type { BoardMessage, BoardState } from '#simulation/simulator/board.ts';
import { Cross } from '#view/ui/drawing/shapes.tsx';
import { Wire } from '#view/ui/drawing/wire.tsx';
import type { NodeSeat } from './board-layout.ts';
import type { MessageChip } from '#view/figures/board/chips.ts';
import { findDeliveryMove } from '#view/figures/board/move-choices.ts';
import { listCollapsedMessages } from './menu-sections.tsx';
import { isCutBetween } from '#view/figures/board/describe-messages.ts';
import styles from './messages.module.css';
import { getPointBetweenNodes, boxToStyle, TAP_TARGET_SIZE, type StageBox } from './stage-geometry.ts';
import { formatChipTarget } from './target-labels.ts';
import { BoardTarget } from './target.tsx';
import { COLLAPSED_MESSAGES_KEY, type BoardControls } from './use-board-controls.ts';

export interface MessageLayerProps {
  readonly state: BoardState;
  readonly seats: readonly NodeSeat[];
  readonly places: ReadonlyMap<string, StageBox>;
  readonly controls: BoardControls;
}

/** On a board that is only looked at, so many chips can all show their routes at once. */
const MOST_WITH_ROUTES = 2;

function chipsWithRoutes({ chips, selected, isInteractive }: BoardControls): readonly MessageChip[] {
  return !isInteractive && chips.length <= MOST_WITH_ROUTES ? chips : chips.filter(({ key }) => key === selected);
}

function isBlocked({ from, to }: BoardMessage, state: BoardState): boolean {
  return state.nodes[to]?.status === 'down' || isCutBetween(state, from, to);
}

/** Belongs inside the stage. A solid line is the way that a message has come, so it ends at the chip until the message arrives. */
export function MessageRoutes({ state, seats, places, controls }: MessageLayerProps) {
  return (
    <>
      {chipsWithRoutes(controls).map(({ key, from, messages }) => {
        const sender = (seats[from] as NodeSeat).place;
        const at = places.get(key)?.[0] ?? sender.at;
        const chip = { at, half: 0 };
        return (
          <g key={key} class={styles.routes} data-routes>
            {at !== sender.at && <Wire from={getPointBetweenNodes(sender, chip, 0)} tip={at} />}
            {messages.map((message) => {
              const { inbox, place } = seats[message.to] as NodeSeat;
              const hasInbox = findDeliveryMove(controls.moves, message.key) !== undefined;
              if (message.hasArrived)
                return <Wire key={message.key} from={at} tip={getPointBetweenNodes(place, chip, 0)} hasArrow />;
              if (!controls.isInteractive && !isBlocked(message, state)) return null;
              return (
                <g key={message.key} data-stuck={!hasInbox}>
                  <Wire from={at} tip={inbox} state="dashed" />
                  {!hasInbox && <Stop at={inbox} isBroken={isBlocked(message, state)} />}
                </g>
              );
            })}
          </g>
        );
      })}
    </>
  );
}

/** A cross if the message cannot get through, and two bars if it only has to wait. */
const Stop = ({ at, isBroken }: { readonly at: Point; readonly isBroken: boolean }) => (
  <>
    <circle class={styles.stop} cx={at[0]} cy={at[1]} r={11} />
    {isBroken ? <Cross at={at} /> : <path class={styles.waits} d={`M${at[0] - 3} ${at[1] - 4}v8m6 0v-8`} />}
  </>
);

/** The buttons, which lie over the stage. */
export function MessageButtons(props: MessageLayerProps) {
  const { state, seats, places, controls } = props;
  const { chips, selected, moves, shown, makeMove, toggle } = controls;
  const fold = places.get(COLLAPSED_MESSAGES_KEY);
  const folded = listCollapsedMessages(state, controls, places);
  return (
    <>
      {chips.map((chip) => {
        const box = places.get(chip.key);
        return box && <ChipButton key={chip.key} {...props} chip={chip} box={box} />;
      })}
      {chips
        .find(({ key }) => key === selected)
        ?.messages.map(({ key, to }) => {
          const { inbox, isAbove } = seats[to] as NodeSeat;
          const index = findDeliveryMove(moves, key)?.index;
          if (index === undefined) return null;
          return (
            <button
              key={key}
              type="button"
              class={styles.inbox}
              style={boxToStyle([inbox, [TAP_TARGET_SIZE, TAP_TARGET_SIZE]])}
              tabIndex={-1}
              title={`Deliver to ${state.nodes[to]?.name}`}
              data-inbox={state.nodes[to]?.name}
              data-makes={index}
              data-shown={index === shown}
              onClick={() => makeMove(index)}
            >
              <svg viewBox="-22 -22 44 44">
                <circle r={20} />
                <circle r={13} />
                <path d={isAbove ? 'M-5 2.5L0-3l5 5.5' : 'M-5-2.5L0 3l5-5.5'} />
              </svg>
            </button>
          );
        })}
      {fold && (
        <button
          type="button"
          class={styles.fold}
          style={boxToStyle(fold)}
          tabIndex={-1}
          data-fold
          onClick={() => toggle(COLLAPSED_MESSAGES_KEY)}
        >
          <span>{formatCount(folded.length, 'more message')}</span>
        </button>
      )}
    </>
  );
}

/** A target over each chip. It stands apart from the chips, because those are hidden from screen readers. */
export const ChipTargets = ({ state, places, controls }: MessageLayerProps) => (
  <>
    {controls.chips.map((chip) => {
      const box = places.get(chip.key);
      return (
        box && (
          <div key={chip.key} class={styles.overChip} style={boxToStyle(box)}>
            <BoardTarget words={formatChipTarget(state, chip)} />
          </div>
        )
      );
    })}
  </>
);

/** The first tap selects the chip, and a tap on the selected chip opens its menu. */
function ChipButton({
  chip,
  box,
  seats,
  controls,
}: MessageLayerProps & { readonly chip: MessageChip; readonly box: StageBox }) {
  const { key, from, messages, label, route } = chip;
  const { selected, isInteractive, select, toggle } = controls;
  const isSelected = key === selected;
  const [x, y] = (seats[from] as NodeSeat).place.at;
  return (
    <button
      type="button"
      class={styles.chip}
      style={{ ...boxToStyle(box), '--sender': `${Math.round(x - box[0][0])}px ${Math.round(y - box[0][1])}px` }}
      tabIndex={-1}
      data-chip={messages.map((each) => each.key).join('\n')}
      data-kind={messages[0]?.kind}
      data-selected={isSelected && (isInteractive || controls.chips.length > MOST_WITH_ROUTES)}
      onClick={() => (isSelected ? toggle(key) : select(key))}
    >
      <span>
        <b>{label}</b> <small>{route}</small>
      </span>
    </button>
  );
}
