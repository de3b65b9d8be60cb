/**
 * Builds the label of everything on a board that a player can point at. Screen readers announce these labels, and
 * course authors quote them.
 */
import type { BoardNode, BoardState, CustomerLatencies } from '#simulation/simulator/board.ts';
import { buildMessageChips, type MessageChip } from '#view/figures/board-model/chips.ts';
import {
  formatCellRow,
  buildNodeTags,
  formatTagWithOwner,
  type HiddenFacts,
} from '#view/figures/board-model/node-tags.ts';

export const formatLogTarget = ({ name, summary: { row } }: BoardNode): string | undefined =>
  row && `${name}: ${formatCellRow(row)}`;

export const formatRoleTarget = (node: BoardNode): string | undefined =>
  buildNodeTags(node, undefined, [], []).flatMap((tag) =>
    tag.kind === 'role' ? formatTagWithOwner(node.name, tag) : [],
  )[0];

export function formatChipTarget({ nodes }: BoardState, { from, messages, label }: MessageChip): string {
  const receivers = messages.map(({ to }) => nodes[to]?.name).join(' and ');
  return `Message from ${nodes[from]?.name} to ${receivers}: ${label}`;
}

export const formatWaitsTarget = ({ name, times, median }: CustomerLatencies, unit: string): string =>
  `${name}: median ${times[median]} ${unit}`;

/** Lists the labels of all targets on a board. Pass the `hides` from the board's `FixedLayout`. */
export function listBoardTargets(state: BoardState, hides: HiddenFacts): readonly string[] {
  const { nodes, notes = [], distances, comparesLogs } = state;
  return [
    ...(distances?.waits?.map((waits) => formatWaitsTarget(waits, distances.unit)) ?? []),
    ...buildMessageChips(state).map((chip) => formatChipTarget(state, chip)),
    ...nodes.flatMap((node) =>
      buildNodeTags(node, undefined, hides, []).flatMap((tag) => formatTagWithOwner(node.name, tag) ?? []),
    ),
    ...(comparesLogs ? nodes.flatMap((node) => formatLogTarget(node) ?? []) : []),
    ...notes,
  ];
}
