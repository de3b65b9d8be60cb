/** Builds the contents of the menus for a node, a chip, the collapsed messages and the messages that can be dropped. */
import type { BoardMessage, BoardNode, BoardState } from '#simulation/simulator/board.ts';
import styles from './move-menu.module.css';
import { listMoveChoices, findDeliveryMove, filterForbiddenMoves } from '#view/figures/board-model/move-choices.ts';
import { describeMessageStatus } from '#view/figures/board-model/describe-messages.ts';
import type { MoveMenuSection } from './move-menu.tsx';
import type { StageBox } from './stage-geometry.ts';
import { TagList } from './tag-list.tsx';
import { buildNodeTags } from '#view/figures/board-model/node-tags.ts';
import { DROP_MENU_KEY, COLLAPSED_MESSAGES_KEY, type BoardControls } from './use-board-controls.ts';

const MAX_MENU_CELLS = 16;

/** Lists the messages that have no visible chip, because they're old or idle, or their chip didn't fit. */
export function listCollapsedMessages(
  { messages }: BoardState,
  { chips }: BoardControls,
  chipBoxes: ReadonlyMap<string, StageBox>,
): readonly BoardMessage[] {
  const visibleMessages = new Set(chips.filter(({ key }) => chipBoxes.has(key)).flatMap((chip) => chip.messages));
  return messages.filter((message) => !visibleMessages.has(message));
}

/** Returns the sections of the open menu, or an empty list if no menu is open. */
export function buildMenuSections(
  state: BoardState,
  controls: BoardControls,
  chipBoxes: ReadonlyMap<string, StageBox>,
  showsDisk: boolean,
): readonly MoveMenuSection[] {
  const { openMenuKey, chips } = controls;
  // A number is a node's index. Any other key is a chip's, or one of the two special menus.
  if (typeof openMenuKey === 'number') return [buildNodeSection(openMenuKey, state, controls, showsDisk)];
  if (openMenuKey === DROP_MENU_KEY) {
    return state.messages.flatMap((message) => keepOnlyDropChoices(buildMessageSection(message, state, controls)));
  }
  const messages =
    openMenuKey === COLLAPSED_MESSAGES_KEY
      ? listCollapsedMessages(state, controls, chipBoxes)
      : chips.find(({ key }) => key === openMenuKey)?.messages;
  return messages?.map((message) => buildMessageSection(message, state, controls)) ?? [];
}

function keepOnlyDropChoices(section: MoveMenuSection): MoveMenuSection | [] {
  const choices = section.choices.filter(({ kind }) => kind === 'drop');
  return choices.length > 0 ? { ...section, choices } : [];
}

function buildNodeSection(
  nodeIndex: number,
  state: BoardState,
  { moves, forbidden }: BoardControls,
  showsDisk: boolean,
): MoveMenuSection {
  const node = state.nodes[nodeIndex] as BoardNode;
  const { row } = node.summary;
  const legend = row?.cells.length ? row.legend : undefined;
  return {
    title: [node.name, ...node.troubles.map(({ text }) => text)].join(', '),
    choices: listMoveChoices(moves, nodeIndex),
    forbidden: filterForbiddenMoves(forbidden, nodeIndex),
    facts: (
      <div class={styles.facts}>
        <TagList
          tags={buildNodeTags(node, undefined, [], []).filter(({ kind }) => kind !== 'trouble')}
          showsDisk={showsDisk}
          maxCells={MAX_MENU_CELLS}
        />
        {legend}
      </div>
    ),
  };
}

const buildMessageSection = (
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
