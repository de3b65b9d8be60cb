/**
 * Builds the tags (small labels) shown next to a node, such as its role, clock and facts. A fact is a named value, such
 * as "term 2". A mark is a phrase to highlight at the end of a round (see `marks.ts`).
 */
import { formatFactPhrase, matchesAnyMark, formatRowPhrase, type MarkPhrases } from './marks.ts';
import type { BoardNode } from '#simulation/simulator/board.ts';
import type { SummaryCell, CellRow } from '#simulation/simulator/node-summary.ts';
import { buildNodeView, type CellRowView } from './node-view.ts';

export interface NodeTag {
  /**
   * `trouble` is a problem, such as "crashed". `row` is a row of cells, such as a log. `timing` says when a client's
   * request started, relative to another client's.
   */
  readonly kind: 'name' | 'trouble' | 'role' | 'clock' | 'fact' | 'row' | 'timing';
  readonly name: string;
  readonly value?: string;
  /** The row heading in the fact table, if it differs from `name`. */
  readonly heading?: string;
  /** The value shown in the fact table, if it differs from `value`. */
  readonly brief?: string;
  readonly row?: CellRowView;
  /** Whether the last move changed it. */
  readonly isNew?: boolean;
  readonly isOnDisk?: boolean | undefined;
  /** Whether it's highlighted as part of a finished run's explanation. */
  readonly isMarked?: boolean;
}

/** The names of the facts to hide, or of the only ones to show. Tapping a node reveals its hidden facts. */
export type HiddenFacts = readonly string[] | { readonly allBut: readonly string[] };

/** These two pseudo-facts let a list of fact names refer to the servers' roles and clocks. */
export const ROLE_FACT = 'role';
export const CLOCK_FACT = 'clock';

/** Lists the names that can be used to show or hide a node's facts. */
export const listFactNames = ({ clock, summary: { facts = [], row } }: BoardNode): readonly string[] => [
  ROLE_FACT,
  ...(clock === undefined ? [] : [CLOCK_FACT]),
  ...facts.flatMap(({ name, heading = name }) => [name, heading]),
  ...(row ? [row.name] : []),
];

/** A fact can be listed by its name or by its heading, so `names` holds both. */
function isHiddenBy(hiddenFacts: HiddenFacts, ...names: readonly string[]): boolean {
  const isListedIn = (list: readonly string[]): boolean => names.some((name) => list.includes(name));
  return 'allBut' in hiddenFacts ? !isListedIn(hiddenFacts.allBut) : isListedIn(hiddenFacts);
}

/** Returns text such as "B: voted for A", or `undefined` if there's no owner or the tag is just the node's name. */
export const formatTagWithOwner = (owner: string | undefined, tag: NodeTag): string | undefined =>
  owner === undefined || tag.kind === 'name' ? undefined : `${owner}: ${formatNodeTag(tag)}`;

/** Returns text such as "voted for A". */
export function formatNodeTag({ name, value, row }: NodeTag): string {
  const text = row ? formatCellRow(row) : [name, value ?? []].flat().join(' ');
  return text.replaceAll('\u00A0', ' ');
}

/**
 * Returns the prefix for a cell's text, such as the "A:" in "A:1" or the "term 2: " in "term 2: x". A cell's tag, such
 * as its term or version, is unrelated to a `NodeTag`.
 */
export const formatCellPrefix = (cellTag: string, tagName: string | undefined): string =>
  tagName ? `${tagName} ${cellTag}: ` : `${cellTag}:`;

export const formatCellRow = ({ name, cells }: CellRow): string =>
  `${name} ${cells.map(formatRowCell).join(', ') || 'empty'}`;

/** Returns text such as "x (2) committed". */
export const formatRowCell = ({ tag, text, mark }: SummaryCell): string =>
  [text, tag === undefined ? [] : `(${tag})`, mark ?? []].flat().join(' ');

/**
 * Returns a node's tags, starting with the one closest to the node. Hidden facts are left out unless one of `marks`
 * matches them. `previousNode` is the same node one move earlier.
 */
export function buildNodeTags(
  node: BoardNode,
  previousNode: BoardNode | undefined,
  hiddenFacts: HiddenFacts,
  marks: MarkPhrases,
): readonly NodeTag[] {
  const { clock, role, shortRole, troubles, onDisk, inMemory } = buildNodeView(node, previousNode);
  // A node that's down has lost its in-memory state.
  const facts = [...onDisk.facts, ...(node.status === 'down' ? [] : inMemory.facts)];
  const row = onDisk.row ?? (node.status === 'down' ? null : inMemory.row);
  const tags: NodeTag[] = [];
  // A mark can match the tag's full label (checked here) or part of its text (checked by the callers, which set
  // `isMarked`). A marked tag is added even if it's hidden.
  const addTag = (tag: NodeTag, isHidden: boolean): void => {
    if (marks.some((mark) => mark === formatTagWithOwner(node.name, tag))) tags.push({ ...tag, isMarked: true });
    else if (!isHidden || tag.isMarked) tags.push(tag);
  };
  for (const { brief, isNew } of troubles) {
    if (brief !== undefined) addTag({ kind: 'trouble', name: brief, isNew }, false);
  }
  // `shortRole` is `null` if the facts already cover the whole role. In that case, show the full role only if it's
  // marked and none of the facts is.
  const displayedRole =
    shortRole ??
    (matchesAnyMark(node.role, marks) && !facts.some((fact) => matchesAnyMark(formatFactPhrase(fact), marks))
      ? role
      : null);
  if (displayedRole) {
    const tag: NodeTag = {
      kind: 'role',
      name: displayedRole.text.replaceAll(' = ', '\u00A0=\u00A0'),
      isNew: displayedRole.isNew,
      isMarked: matchesAnyMark(node.role, marks),
    };
    // A client's role can't be hidden.
    addTag(tag, isHiddenBy(hiddenFacts, ROLE_FACT) && !node.isClient);
  }
  if (clock) {
    addTag(
      { kind: 'clock', name: CLOCK_FACT, value: clock.text, isNew: clock.isNew },
      isHiddenBy(hiddenFacts, CLOCK_FACT),
    );
  }
  for (const fact of facts) {
    addTag(
      { kind: 'fact', ...fact, isMarked: matchesAnyMark(formatFactPhrase(fact), marks) },
      isHiddenBy(hiddenFacts, fact.name, fact.heading ?? fact.name),
    );
  }
  if (row) {
    const tag: NodeTag = {
      kind: 'row',
      name: row.name,
      row,
      isOnDisk: row.isOnDisk,
      isMarked: matchesAnyMark(formatRowPhrase(row), marks),
    };
    addTag(tag, isHiddenBy(hiddenFacts, row.name));
  }
  if (node.timing !== undefined) addTag({ kind: 'timing', name: node.timing }, false);
  return tags;
}

/** Whether any of `marks` matches one of this node's tags. */
export const hasMarkedTag = (node: BoardNode, marks: MarkPhrases): boolean =>
  buildNodeTags(node, undefined, [], marks).some((tag) => tag.isMarked);

/** The space that a tag and a cell take up apart from their text, in characters. A tag needs a line of its own. */
const TAG_OVERHEAD_CHARS = 12;
const CELL_OVERHEAD_CHARS = 4;

/** Estimates how much space these tags need, in characters. */
export function estimateTagsLength(tags: readonly NodeTag[]): number {
  const getTagLength = ({ name, value = '', row }: NodeTag): number =>
    (row?.cells ?? []).reduce(
      (sum, { text, tag = '' }) => sum + CELL_OVERHEAD_CHARS + text.length + tag.length,
      name.length + value.length,
    );
  return tags.reduce((sum, tag) => sum + TAG_OVERHEAD_CHARS + getTagLength(tag), 0);
}
