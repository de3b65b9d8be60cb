/**
 * Draws the board's messages: a chip (a tappable label) for each message or broadcast, and a "more messages" button for
 * those without a chip. A chip's *routes* are the lines from its sender, through the chip, to its receivers. An *inbox*
 * is the button beside a receiver that delivers the message.
 */
import { formatCount } from '#base/plural.ts';
import type { Point } from '#content/figures/drawing.ts';
import type { BoardMessage, BoardState } from '#simulation/simulator/board.ts';
import { Cross } from '#view/ui/drawing/shapes.tsx';
import { Wire } from '#view/ui/drawing/wire.tsx';
import type { NodeSeat } from './board-layout.ts';
import type { MessageChip } from '#view/figures/board-model/chips.ts';
import { toMoveAttribute, findDeliveryMove } from '#view/figures/board-model/move-choices.ts';
import { listCollapsedMessages } from './menu-sections.tsx';
import { isCutBetween } from '#view/figures/board-model/describe-messages.ts';
import styles from './messages.module.css';
import { getPointBetweenNodes, boxToStyle, TAP_TARGET_SIZE, type StageBox } from './stage-geometry.ts';
import { formatChipTarget } from './target-labels.ts';
import { BoardTarget } from './target.tsx';
import { COLLAPSED_MESSAGES_KEY, type BoardControls } from './use-board-controls.ts';

export interface MessageLayerProps {
  readonly state: BoardState;
  readonly seats: readonly NodeSeat[];
  /** The box for each chip that fits on the stage, by chip key, and for the "more messages" button. */
  readonly chipBoxes: ReadonlyMap<string, StageBox>;
  readonly controls: BoardControls;
}

/** A read-only board shows every chip's routes at once, as long as it has no more chips than this. */
const MAX_CHIPS_WITH_ROUTES = 2;

function selectChipsWithRoutes({ chips, selected, isInteractive }: BoardControls): readonly MessageChip[] {
  return !isInteractive && chips.length <= MAX_CHIPS_WITH_ROUTES ? chips : chips.filter(({ key }) => key === selected);
}

function isBlocked({ from, to }: BoardMessage, state: BoardState): boolean {
  return state.nodes[to]?.status === 'down' || isCutBetween(state, from, to);
}

/**
 * Draws the routes, and must be rendered inside `Stage`. A solid line shows how far a message has travelled, so it ends
 * at the chip until the message arrives. A dashed line shows the rest of the way, but a read-only board only draws it
 * for a blocked message.
 */
export function MessageRoutes({ state, seats, chipBoxes, controls }: MessageLayerProps) {
  return (
    <>
      {selectChipsWithRoutes(controls).map(({ key, from, messages }) => {
        const sender = (seats[from] as NodeSeat).place;
        const chipCentre = chipBoxes.get(key)?.[0] ?? sender.at;
        const chipPlacement = { at: chipCentre, pillHalfLength: 0 };
        return (
          <g key={key} class={styles.routes} data-routes>
            {chipCentre !== sender.at && (
              <Wire from={getPointBetweenNodes(sender, chipPlacement, 0)} tip={chipCentre} />
            )}
            {messages.map((message) => {
              const { inbox, place } = seats[message.to] as NodeSeat;
              const isDeliverable = findDeliveryMove(controls.moves, message.key) !== undefined;
              if (message.hasArrived) {
                return (
                  <Wire
                    key={message.key}
                    from={chipCentre}
                    tip={getPointBetweenNodes(place, chipPlacement, 0)}
                    hasArrow
                  />
                );
              }
              if (!controls.isInteractive && !isBlocked(message, state)) return null;
              return (
                <g key={message.key} data-stuck={!isDeliverable}>
                  <Wire from={chipCentre} tip={inbox} state="dashed" />
                  {!isDeliverable && <StopSign at={inbox} isBroken={isBlocked(message, state)} />}
                </g>
              );
            })}
          </g>
        );
      })}
    </>
  );
}

/** Draws a cross if the message can't get through, or a pause symbol if it only has to wait. */
const StopSign = ({ at, isBroken }: { readonly at: Point; readonly isBroken: boolean }) => (
  <>
    <circle class={styles.stop} cx={at[0]} cy={at[1]} r={11} />
    {isBroken ? <Cross at={at} /> : <path class={styles.waits} d={`M${at[0] - 3} ${at[1] - 4}v8m6 0v-8`} />}
  </>
);

/** The buttons that overlay the stage: the chips, the selected chip's inboxes and "more messages". */
export function MessageButtons(props: MessageLayerProps) {
  const { state, seats, chipBoxes, controls } = props;
  const { chips, selected: selectedKey, moves, hintedMove, makeMove, toggleMenu } = controls;
  const moreButtonBox = chipBoxes.get(COLLAPSED_MESSAGES_KEY);
  const collapsedMessages = listCollapsedMessages(state, controls, chipBoxes);
  return (
    <>
      {chips.map((chip) => {
        const box = chipBoxes.get(chip.key);
        return box && <ChipButton key={chip.key} {...props} chip={chip} box={box} />;
      })}
      {chips
        .find(({ key }) => key === selectedKey)
        ?.messages.map(({ key, to }) => {
          const { inbox, isAbove } = seats[to] as NodeSeat;
          const move = findDeliveryMove(moves, key);
          if (move === undefined) return null;
          return (
            <button
              key={key}
              type="button"
              class={styles.inbox}
              style={boxToStyle([inbox, [TAP_TARGET_SIZE, TAP_TARGET_SIZE]])}
              tabIndex={-1}
              title={`Deliver to ${state.nodes[to]?.name}`}
              data-inbox={state.nodes[to]?.name}
              data-makes={toMoveAttribute(move)}
              data-shown={move === hintedMove}
              onClick={() => makeMove(move)}
            >
              <svg viewBox="-22 -22 44 44">
                <circle r={20} />
                <circle r={13} />
                <path d={isAbove ? 'M-5 2.5L0-3l5 5.5' : 'M-5-2.5L0 3l5-5.5'} />
              </svg>
            </button>
          );
        })}
      {moreButtonBox && (
        <button
          type="button"
          class={styles.fold}
          style={boxToStyle(moreButtonBox)}
          tabIndex={-1}
          data-fold
          onClick={() => toggleMenu(COLLAPSED_MESSAGES_KEY)}
        >
          <span>{formatCount(collapsedMessages.length, 'more message')}</span>
        </button>
      )}
    </>
  );
}

/**
 * Covers each chip with a target for pointing at it. The targets are rendered separately, because the chips are hidden
 * from screen readers.
 */
export const ChipTargets = ({ state, chipBoxes, controls }: MessageLayerProps) => (
  <>
    {controls.chips.map((chip) => {
      const box = chipBoxes.get(chip.key);
      return (
        box && (
          <div key={chip.key} class={styles.overChip} style={boxToStyle(box)}>
            <BoardTarget label={formatChipTarget(state, chip)} />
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
  const { selected: selectedKey, isInteractive, select, toggleMenu } = controls;
  const isSelected = key === selectedKey;
  const [x, y] = (seats[from] as NodeSeat).place.at;
  return (
    <button
      type="button"
      class={styles.chip}
      style={{ ...boxToStyle(box), '--sender': `${Math.round(x - box[0][0])}px ${Math.round(y - box[0][1])}px` }}
      tabIndex={-1}
      data-chip={messages.map((message) => message.key).join('\n')}
      data-kind={messages[0]?.kind}
      data-selected={isSelected && (isInteractive || controls.chips.length > MAX_CHIPS_WITH_ROUTES)}
      onClick={() => (isSelected ? toggleMenu(key) : select(key))}
    >
      <span>
        <b>{label}</b> <small>{route}</small>
      </span>
    </button>
  );
}
