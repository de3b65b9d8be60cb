/** What the menu of a node, of a chip and of the fold holds. */
import type { BoardMessage, BoardNode, BoardState } from '#simulation/simulator/board.ts';
import styles from './move-menu.module.css';
import { listMoveChoices, findDeliveryMove, filterForbiddenMoves } from '#view/figures/board/move-choices.ts';
import { describeMessageStatus } from '#view/figures/board/describe-messages.ts';
import type { MoveMenuSection } from './move-menu.tsx';
import type { StageBox } from './stage-geometry.ts';
import { TagList } from './tag-list.tsx';
import { buildNodeTags } from '#view/figures/board/node-tags.ts';
import { DROP_MENU_KEY, COLLAPSED_MESSAGES_KEY, type BoardControls } from './use-board-controls.ts';

const MOST_CELLS = 16;

/** The messages that are old or whose chips have found no room. */
export function listCollapsedMessages(
  { messages }: BoardState,
  { chips }: BoardControls,
  places: ReadonlyMap<string, StageBox>,
): readonly BoardMessage[] {
  const inView = new Set(chips.filter(({ key }) => places.has(key)).flatMap((chip) => chip.messages));
  return messages.filter((message) => !inView.has(message));
}

/** Empty if no menu is open. */
export function buildMenuSections(
  state: BoardState,
  controls: BoardControls,
  places: ReadonlyMap<string, StageBox>,
  showsDisk: boolean,
): readonly MoveMenuSection[] {
  const { open, chips } = controls;
  if (typeof open === 'number') return [nodePart(open, state, controls, showsDisk)];
  if (open === DROP_MENU_KEY)
    return state.messages.flatMap((message) => dropPart(messagePart(message, state, controls)));
  const messages =
    open === COLLAPSED_MESSAGES_KEY
      ? listCollapsedMessages(state, controls, places)
      : chips.find(({ key }) => key === open)?.messages;
  return messages?.map((message) => messagePart(message, state, controls)) ?? [];
}

function dropPart(part: MoveMenuSection): MoveMenuSection | [] {
  const choices = part.choices.filter(({ kind }) => kind === 'drop');
  return choices.length > 0 ? { ...part, choices } : [];
}

function nodePart(
  self: number,
  state: BoardState,
  { moves, forbidden }: BoardControls,
  showsDisk: boolean,
): MoveMenuSection {
  const node = state.nodes[self] as BoardNode;
  const { row } = node.summary;
  const legend = row?.cells.length ? row.legend : undefined;
  return {
    title: [node.name, ...node.troubles.map(({ text }) => text)].join(', '),
    choices: listMoveChoices(moves, self),
    forbidden: filterForbiddenMoves(forbidden, self),
    facts: (
      <div class={styles.facts}>
        <TagList
          tags={buildNodeTags(node, undefined, [], []).filter(({ kind }) => kind !== 'trouble')}
          showsDisk={showsDisk}
          maxCells={MOST_CELLS}
        />
        {legend}
      </div>
    ),
  };
}

const messagePart = (
  message: BoardMessage,
  state: BoardState,
  { isInteractive, moves, forbidden }: BoardControls,
): MoveMenuSection => ({
  title: describeMessageStatus(message, state, isInteractive && !findDeliveryMove(moves, message.key)),
  choices: listMoveChoices(moves, message.key).map((choice) =>
    choice.kind === 'drop' ? { ...choice, verb: 'Drop' } : choice,
  ),
  forbidden: filterForbiddenMoves(forbidden, message.key),
});
