/** Chooses the facts that stand beside a node. */
import { formatFactPhrase, matchesAnyMark, formatRowPhrase, type MarkPhrases } from '#view/figures/play/marks.ts';
import type { BoardNode } from '#simulation/simulator/board.ts';
import type { SummaryCell, CellRow } from '#simulation/simulator/node-summary.ts';
import { buildNodeView, type CellRowView } from './node-view.ts';

export interface NodeTag {
  readonly kind: 'name' | 'trouble' | 'role' | 'clock' | 'fact' | 'row' | 'timing';
  readonly name: string;
  readonly value?: string;
  /** Its row and its value in the table of facts, where these differ from its name and value. */
  readonly heading?: string;
  readonly brief?: string;
  readonly row?: CellRowView;
  /** Whether the last move has changed it. */
  readonly isNew?: boolean;
  readonly isOnDisk?: boolean | undefined;
  /** Whether the end of a run points at it. */
  readonly isMarked?: boolean;
}

/** The names of the facts that take a tap on their node, or of the only ones that do not. */
export type HiddenFacts = readonly string[] | { readonly allBut: readonly string[] };

/** Among the names of facts, these stand for the roles of the servers and for the clocks. */
export const ROLE_FACT = 'role';
export const CLOCK_FACT = 'clock';

/** The names by which the facts of a node can be shown or hidden. */
export const listFactNames = ({ clock, summary: { facts = [], row } }: BoardNode): readonly string[] => [
  ROLE_FACT,
  ...(clock === undefined ? [] : [CLOCK_FACT]),
  ...facts.flatMap(({ name, heading = name }) => [name, heading]),
  ...(row ? [row.name] : []),
];

function isHiddenBy(hides: HiddenFacts, ...names: readonly string[]): boolean {
  const isListedIn = (list: readonly string[]): boolean => names.some((name) => list.includes(name));
  return 'allBut' in hides ? !isListedIn(hides.allBut) : isListedIn(hides);
}

/** Such as "B: voted for A". A tag that only names its node has none. */
export const formatTagWithOwner = (owner: string | undefined, tag: NodeTag): string | undefined =>
  owner === undefined || tag.kind === 'name' ? undefined : `${owner}: ${formatNodeTag(tag)}`;

/** Such as "voted for A". */
export function formatNodeTag({ name, value, row }: NodeTag): string {
  const said = row ? formatCellRow(row) : [name, value ?? []].flat().join(' ');
  return said.replaceAll('\u00A0', ' ');
}

/** What stands before the text of a cell, as in "A:1" or "term 2: x". */
export const formatCellPrefix = (tag: string, tagName: string | undefined): string =>
  tagName ? `${tagName} ${tag}: ` : `${tag}:`;

export const formatCellRow = ({ name, cells }: CellRow): string =>
  `${name} ${cells.map(formatRowCell).join(', ') || 'empty'}`;

export const formatRowCell = ({ tag, text, mark }: SummaryCell): string =>
  [text, tag === undefined ? [] : `(${tag})`, mark ?? []].flat().join(' ');

/** The first tag stands nearest to the node. What `hides` names is left out, unless one of the `marks` points at it. */
export function buildNodeTags(
  node: BoardNode,
  before: BoardNode | undefined,
  hides: HiddenFacts,
  marks: MarkPhrases,
): readonly NodeTag[] {
  const { clock, role, shortRole, troubles, onDisk, inMemory } = buildNodeView(node, before);
  const facts = [...onDisk.facts, ...(node.status === 'down' ? [] : inMemory.facts)];
  const row = onDisk.row ?? (node.status === 'down' ? null : inMemory.row);
  const tags: NodeTag[] = [];
  const add = (tag: NodeTag, isHidden: boolean): void => {
    if (marks.some((mark) => mark === formatTagWithOwner(node.name, tag))) tags.push({ ...tag, isMarked: true });
    else if (!isHidden || tag.isMarked) tags.push(tag);
  };
  for (const { brief, isNew } of troubles) if (brief !== undefined) add({ kind: 'trouble', name: brief, isNew }, false);
  const shownRole =
    shortRole ??
    (matchesAnyMark(node.role, marks) && !facts.some((fact) => matchesAnyMark(formatFactPhrase(fact), marks))
      ? role
      : null);
  if (shownRole) {
    const tag: NodeTag = {
      kind: 'role',
      name: shownRole.text.replaceAll(' = ', '\u00A0=\u00A0'),
      isNew: shownRole.isNew,
      isMarked: matchesAnyMark(node.role, marks),
    };
    add(tag, isHiddenBy(hides, ROLE_FACT) && !node.isClient);
  }
  if (clock)
    add({ kind: 'clock', name: CLOCK_FACT, value: clock.text, isNew: clock.isNew }, isHiddenBy(hides, CLOCK_FACT));
  for (const fact of facts) {
    add(
      { kind: 'fact', ...fact, isMarked: matchesAnyMark(formatFactPhrase(fact), marks) },
      isHiddenBy(hides, fact.name, fact.heading ?? fact.name),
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
    add(tag, isHiddenBy(hides, row.name));
  }
  if (node.timing !== undefined) add({ kind: 'timing', name: node.timing }, false);
  return tags;
}

/** Whether one of the `marks` points at a tag of this node. */
export const hasMarkedTag = (node: BoardNode, marks: MarkPhrases): boolean =>
  buildNodeTags(node, undefined, [], marks).some((tag) => tag.isMarked);

/** A line of its own costs a tag about as much as this many letters. */
const LETTERS_A_TAG = 12;
const LETTERS_A_CELL = 4;

/** About how much room these tags need, in letters. */
export function estimateTagsLength(tags: readonly NodeTag[]): number {
  const lengthOf = ({ name, value = '', row }: NodeTag): number =>
    (row?.cells ?? []).reduce(
      (sum, { text, tag = '' }) => sum + LETTERS_A_CELL + text.length + tag.length,
      name.length + value.length,
    );
  return tags.reduce((sum, tag) => sum + LETTERS_A_TAG + lengthOf(tag), 0);
}
