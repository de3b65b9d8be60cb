/** What a node shows at one instant, and which parts of it the last move has changed. */
import type { SummaryCell, CellRow, NodeFact } from '#simulation/simulator/node-summary.ts';
import { statusToNodeProblem, type BoardNode, type NodeProblem } from '#simulation/simulator/board.ts';

export interface NodeView {
  readonly name: string;
  readonly clock: TextView | null;
  readonly isInCharge: boolean;
  /** `null` if the node has no role at present, for example because it is down. */
  readonly role: TextView | null;
  /** The role without the parts that memory or disk show, such as the term in "leader, term 2". */
  readonly shortRole: TextView | null;
  /** What is wrong with the node: "down", "paused", "cut off". Empty if it works and reaches every other node. */
  readonly troubles: readonly (NodeProblem & ChangeFlag)[];
  readonly onDisk: NodeStorageView;
  /** What the node loses when it crashes. */
  readonly inMemory: NodeStorageView;
}

export interface NodeStorageView {
  readonly facts: readonly (NodeFact & ChangeFlag)[];
  readonly row: CellRowView | null;
}

export interface ChangeFlag {
  readonly isNew: boolean;
}

export interface TextView extends ChangeFlag {
  readonly text: string;
}

export interface CellRowView extends CellRow {
  readonly cells: readonly (SummaryCell & ChangeFlag)[];
  /** How many cells the last move has removed from the row. */
  readonly removedCount: number;
}

/** `before` is the same node one move earlier. Without it, nothing counts as new. */
export function buildNodeView(now: BoardNode, before: BoardNode = now): NodeView {
  const { isInCharge = false, facts = [], row } = now.summary;
  const earlierValues = new Map(before.summary.facts?.map(({ name, value }) => [name, value]));
  const shortRole = shortRoleOf(now);
  const shownFacts = facts.map((fact) => ({ ...fact, isNew: earlierValues.get(fact.name) !== fact.value }));
  const shownRow = row ? rowView(row, before.summary.row?.cells ?? []) : null;
  return {
    name: now.name,
    clock: now.clock === undefined ? null : { text: `${now.clock}`, isNew: now.clock !== before.clock },
    isInCharge,
    role: now.role === null ? null : { text: plain(now.role), isNew: now.role !== before.role },
    shortRole: shortRole ? { text: shortRole, isNew: shortRole !== shortRoleOf(before) } : null,
    troubles: troublesOf(now).map((trouble) => ({
      ...trouble,
      isNew: !troublesOf(before).some(({ text }) => text === trouble.text),
    })),
    onDisk: { facts: shownFacts.filter(({ isOnDisk }) => isOnDisk), row: row?.isOnDisk ? shownRow : null },
    inMemory: { facts: shownFacts.filter(({ isOnDisk }) => !isOnDisk), row: row?.isOnDisk ? null : shownRow },
  };
}

/** A node that is not up always has a trouble, even if its game names none. */
const troublesOf = ({ status, troubles }: BoardNode): readonly NodeProblem[] =>
  status === 'up' || troubles.length > 0 ? troubles : [statusToNodeProblem(status)];

/** Braces without anything between them are the notation for an empty set, which not everybody knows. */
const plain = (role: string): string => (role === '{}' ? 'empty' : role);

const shortRoleOf = ({ role, summary: { facts = [] } }: BoardNode): string =>
  plain(role ?? '')
    .split(', ')
    .filter((part) => facts.every(({ name, value }) => part !== value && !part.endsWith(`${name} ${value}`)))
    .join(', ');

/** Finds out which cells are new. Cells have no ids, so we pair each one with an equal cell of the earlier row. */
function rowView(row: CellRow, earlier: readonly SummaryCell[]): CellRowView {
  const unpaired = [...earlier];
  const cells = row.cells.map((cell) => {
    const index = unpaired.findIndex(({ text, tag }) => text === cell.text && tag === cell.tag);
    const [same] = index < 0 ? [] : unpaired.splice(index, 1);
    return { ...cell, isNew: same === undefined || same.mark !== cell.mark };
  });
  // A cell that only has another tag now, such as a count that has grown, is not gone.
  const gone = unpaired.filter((cell) => row.cells[earlier.indexOf(cell)]?.text !== cell.text);
  return { ...row, cells, removedCount: gone.length };
}

/** A longer row is tiring to hear on the way to the next machine. */
const MOST_RECITED = 4;

/** What stands beside a node, in sentences for a screen reader. A long row is only summarised, and `longRow` recites it. */
export function describeNodeView({ name, clock, isInCharge, role, troubles, onDisk, inMemory }: NodeView): string {
  const states = [...(troubles.length > 0 ? troubles.map(phraseText) : ['up']), ...(isInCharge ? ['in charge'] : [])];
  return [
    `${name} is ${states.join(' and ')}${role ? `: ${phraseText(role)}` : ''}.`,
    ...(clock ? [`Its clock shows ${phraseText(clock)}.`] : []),
    ...holdingsSentence('On disk', onDisk, role),
    ...holdingsSentence('In memory only', inMemory, role),
  ].join(' ');
}

function holdingsSentence(heading: string, { facts, row }: NodeStorageView, role: TextView | null): readonly string[] {
  // A role may say the same as a fact, and then the fact adds nothing.
  const told = facts.filter(({ name, value }) => !role?.text.includes(`${name} ${value}`));
  const parts = [
    ...told.map((fact) => withNews(`${fact.name} ${fact.value}`, fact)),
    ...(row ? [heading === `On ${row.name}` ? describeCellRow(row) : `${row.name}: ${describeCellRow(row)}`] : []),
  ];
  return parts.length === 0 ? [] : [`${heading}: ${parts.join('; ')}.`];
}

export const describeCellRow = (row: CellRowView): string =>
  row.cells.length > MOST_RECITED ? rowSummary(row) : cellsText(row);

/** The node without the facts that have these names, because a screen reader finds them in the table. */
export function omitFacts(view: NodeView, names: readonly string[]): NodeView {
  const rest = ({ facts, row }: NodeStorageView): NodeStorageView => ({
    facts: facts.filter(({ name }) => !names.includes(name)),
    row: row && names.includes(row.name) ? null : row,
  });
  return { ...view, onDisk: rest(view.onDisk), inMemory: rest(view.inMemory) };
}

/** All cells of the node's row, or `null` if `nodeSentences` has listed them already. */
export function describeLongRow({ name, onDisk, inMemory }: NodeView): string | null {
  const row = onDisk.row ?? inMemory.row;
  return row && row.cells.length > MOST_RECITED ? `The whole ${row.name} of ${name}: ${cellsText(row)}.` : null;
}

function rowSummary(row: CellRowView): string {
  const marks = [...new Set(row.cells.flatMap(({ mark }) => mark ?? []))];
  const counts = marks.map((mark) => `${row.cells.filter((cell) => cell.mark === mark).length} ${mark}`);
  const last = cellsText({ ...row, cells: row.cells.slice(-1) });
  return [`${row.cells.length} entries`, ...counts, `the last is ${last}`].join(', ');
}

function cellsText({ cells, removedCount }: CellRowView): string {
  const listed = cells.map((cell) =>
    withNews([cell.tag, cell.text, cell.mark].filter((part) => part !== undefined).join(' '), cell),
  );
  return `${listed.join(', ') || 'empty'}${removedCount > 0 ? `, and ${removedCount} just removed` : ''}`;
}

const phraseText = (phrase: TextView): string => withNews(phrase.text, phrase);
const withNews = (text: string, { isNew }: ChangeFlag): string => (isNew ? `${text} (just changed)` : text);
