/** The words of everything on a board at which a player can point. Screen readers say them, and authors quote them. */
import type { BoardNode, BoardState, Waits } from '#simulation/simulator/board.ts';
import { chipsOf, type Chip } from '#view/figures/board/chips.ts';
import { listWords, tagsOf, tagWords, type Hidden } from '#view/figures/board/node-tags.ts';

export const logWords = ({ name, summary: { row } }: BoardNode): string | undefined =>
  row && `${name}: ${listWords(row)}`;

export const roleWords = (node: BoardNode): string | undefined =>
  tagsOf(node, undefined, [], []).flatMap((tag) => (tag.kind === 'role' ? tagWords(node.name, tag) : []))[0];

export function chipWords({ nodes }: BoardState, { from, messages, label }: Chip): string {
  const receivers = messages.map(({ to }) => nodes[to]?.name).join(' and ');
  return `Message from ${nodes[from]?.name} to ${receivers}: ${label}`;
}

export const waitsWords = ({ name, times, median }: Waits, unit: string): string =>
  `${name}: median ${times[median]} ${unit}`;

/** `hides` are those of the board's scenery. */
export function targetsOn(state: BoardState, hides: Hidden): readonly string[] {
  const { nodes, notes = [], distances, comparesLogs } = state;
  return [
    ...(distances?.waits?.map((waits) => waitsWords(waits, distances.unit)) ?? []),
    ...chipsOf(state).map((chip) => chipWords(state, chip)),
    ...nodes.flatMap((node) => tagsOf(node, undefined, hides, []).flatMap((tag) => tagWords(node.name, tag) ?? [])),
    ...(comparesLogs ? nodes.flatMap((node) => logWords(node) ?? []) : []),
    ...notes,
  ];
}
