/**
 * Decides which servers share the fact table, and which rows the table has. The table shows similar servers side by
 * side, with a column for each server and a row for each fact.
 */
import type { BoardNode, BoardState } from '#simulation/simulator/board.ts';
import { estimateTagsLength, formatCellPrefix, type NodeTag } from '#view/figures/board-model/node-tags.ts';

export interface FactRow {
  /** Identifies the row throughout a run, such as "promised". */
  readonly heading: string;
  /** The contents that the row's cells may have during the run, largest first. */
  readonly contents: readonly (readonly NodeTag[])[];
}

/** The row for a server's role and any problems that it has. */
export const STATE_HEADING = 'state';
const TIMING_HEADING = 'when';

/** A phone doesn't have room for any more columns. */
const MAX_SERVER_COLUMNS = 5;

/**
 * Returns the indexes of the servers in the table: the largest group of the same kind. Servers are the same kind if
 * they ever hold a fact with the same name. Returns an empty list if no two are alike, if there are too many, or if the
 * board is a site map.
 */
export function findFactTableServers(boards: readonly BoardState[]): readonly number[] {
  const [firstBoard] = boards;
  if (!firstBoard || firstBoard.distances) return [];
  const servers = [...firstBoard.nodes.keys()].filter((nodeIndex) => !firstBoard.nodes[nodeIndex]?.isClient);
  const factNamesByNode = firstBoard.nodes.map(
    (_, nodeIndex) => new Set(boards.flatMap(({ nodes }) => listFactAndRowNames(nodes[nodeIndex]))),
  );
  const groups = servers.map((nodeIndex) =>
    servers.filter((otherIndex) =>
      [...(factNamesByNode[nodeIndex] ?? [])].some((name) => factNamesByNode[otherIndex]?.has(name)),
    ),
  );
  const [largestGroup = []] = groups.toSorted((a, b) => b.length - a.length);
  // A server that never holds any facts, for example because it's down, joins the group too.
  const tableServers = servers.filter(
    (nodeIndex) => largestGroup.includes(nodeIndex) || factNamesByNode[nodeIndex]?.size === 0,
  );
  return largestGroup.length > 1 && tableServers.length <= MAX_SERVER_COLUMNS ? tableServers : [];
}

function listFactAndRowNames(node: BoardNode | undefined): readonly string[] {
  const { facts = [], row } = node?.summary ?? {};
  return [...facts, ...(row ? [row] : [])].map(({ name }) => name);
}

/** Returns the heading of the table row that a tag belongs in. */
export function getTagHeading({ kind, name, heading = name }: NodeTag): string {
  if (kind === 'trouble' || kind === 'role') return STATE_HEADING;
  return kind === 'timing' ? TIMING_HEADING : heading;
}

/**
 * Returns `existingRows`, plus rows for any other facts that the servers hold. Each entry in `tagLists` is one server's
 * tags at one moment.
 */
export function buildFactRows(
  tagLists: readonly (readonly NodeTag[])[],
  existingRows: readonly FactRow[] = [],
): readonly FactRow[] {
  const headings = existingRows.map(({ heading }) => heading);
  for (const tags of tagLists) {
    // A new row goes after the row for the server's previous tag, except that the state row goes first and the timing
    // row last.
    let nextIndex = Number(headings[0] === STATE_HEADING);
    for (const heading of tags.map(getTagHeading)) {
      if (!headings.includes(heading)) headings.splice(getInsertionIndex(heading, nextIndex, headings), 0, heading);
      nextIndex = headings.indexOf(heading) + 1;
    }
  }
  return headings.map((heading) => {
    const contents = [
      ...(existingRows.find((row) => row.heading === heading)?.contents ?? []),
      ...tagLists.map((tags) => tags.filter((tag) => getTagHeading(tag) === heading)).filter((tags) => tags.length > 0),
    ];
    // Remove duplicates, which are contents with the same text.
    const contentsByText = new Map(contents.map((tags) => [tags.flatMap(getTagCellTexts).join(), tags]));
    return {
      heading,
      contents: [...contentsByText.values()].toSorted((a, b) => estimateTagsLength(b) - estimateTagsLength(a)),
    };
  });
}

function getInsertionIndex(heading: string, defaultIndex: number, headings: readonly string[]): number {
  if (heading === STATE_HEADING) return 0;
  return heading === TIMING_HEADING ? headings.length : defaultIndex;
}

/**
 * Returns the text for a tag's table cell, without the name that the row heading already shows. A tag with its own row
 * of cells, such as a log, gets one text per entry.
 */
export function getTagCellTexts({ name, value = name, brief = value, row }: NodeTag): readonly string[] {
  if (!row) return [brief];
  return row.cells.length === 0
    ? ['empty']
    : row.cells.map(({ tag, text }) => (tag ? formatCellPrefix(tag, row.tagName) + text : text));
}
