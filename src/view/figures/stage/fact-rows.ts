/** Decides which servers share a table of facts, and which rows that table has. */
import type { BoardNode, BoardState } from '#simulation/simulator/board.ts';
import { estimateTagsLength, formatCellPrefix, type NodeTag } from '#view/figures/board/node-tags.ts';

export interface FactRow {
  /** It names the row for a whole run, such as "promised". */
  readonly heading: string;
  /** What its cells may come to hold, the bulkiest first. */
  readonly contents: readonly (readonly NodeTag[])[];
}

/** The row for the role of a server, and for what is wrong with it. */
export const STATE_HEADING = 'state';
const TIMING = 'when';

/** A phone has no room for more columns. */
const MOST_SERVERS = 5;

/**
 * Servers are of one kind if they hold a fact of the same name at some time. Returns the most servers of one kind, or none
 * if there are no two. Where the place of a machine means something, as on a map, there is no table.
 */
export function findFactTableServers(boards: readonly BoardState[]): readonly number[] {
  const [first] = boards;
  if (!first || first.distances) return [];
  const servers = [...first.nodes.keys()].filter((self) => !first.nodes[self]?.isClient);
  const held = first.nodes.map((_, self) => new Set(boards.flatMap(({ nodes }) => namesHeld(nodes[self]))));
  const kinds = servers.map((self) =>
    servers.filter((other) => [...(held[self] ?? [])].some((name) => held[other]?.has(name))),
  );
  const [largest = []] = kinds.toSorted((one, other) => other.length - one.length);
  // A server that never holds anything, for example because it is down, stays with the others.
  const together = servers.filter((self) => largest.includes(self) || held[self]?.size === 0);
  return largest.length > 1 && together.length <= MOST_SERVERS ? together : [];
}

function namesHeld(node: BoardNode | undefined): readonly string[] {
  const { facts = [], row } = node?.summary ?? {};
  return [...facts, ...(row ? [row] : [])].map(({ name }) => name);
}

export function getTagHeading({ kind, name, heading = name }: NodeTag): string {
  if (kind === 'trouble' || kind === 'role') return STATE_HEADING;
  return kind === 'timing' ? TIMING : heading;
}

/** The `known` rows, and rows for whatever else the servers hold. Each entry of `held` is one server at one time. */
export function buildFactRows(
  held: readonly (readonly NodeTag[])[],
  known: readonly FactRow[] = [],
): readonly FactRow[] {
  const headings = known.map(({ heading }) => heading);
  for (const tags of held) {
    // A new row follows the one that the server names before it, and it never comes before the state.
    let place = Number(headings[0] === STATE_HEADING);
    for (const heading of tags.map(getTagHeading)) {
      if (!headings.includes(heading)) headings.splice(placeOf(heading, place, headings), 0, heading);
      place = headings.indexOf(heading) + 1;
    }
  }
  return headings.map((heading) => {
    const contents = [
      ...(known.find((row) => row.heading === heading)?.contents ?? []),
      ...held.map((tags) => tags.filter((tag) => getTagHeading(tag) === heading)).filter((tags) => tags.length > 0),
    ];
    const distinct = new Map(contents.map((tags) => [tags.flatMap(getTagCellTexts).join(), tags]));
    return {
      heading,
      contents: [...distinct.values()].toSorted((one, other) => estimateTagsLength(other) - estimateTagsLength(one)),
    };
  });
}

function placeOf(heading: string, afterPrevious: number, headings: readonly string[]): number {
  if (heading === STATE_HEADING) return 0;
  return heading === TIMING ? headings.length : afterPrevious;
}

/** What a tag says in its cell, where the heading stands for its name. A list has a text for each of its entries. */
export function getTagCellTexts({ name, value = name, brief = value, row }: NodeTag): readonly string[] {
  if (!row) return [brief];
  return row.cells.length === 0
    ? ['empty']
    : row.cells.map(({ tag, text }) => (tag ? formatCellPrefix(tag, row.tagName) + text : text));
}
