/** The view model for a node: what it shows at one moment, and which parts the last move changed. */
import type { SummaryCell, CellRow, NodeFact } from '#simulation/simulator/node-summary.ts';
import { statusToNodeProblem, type BoardNode, type NodeProblem } from '#simulation/simulator/board.ts';

export interface NodeView {
  readonly name: string;
  readonly clock: TextView | null;
  readonly isInCharge: boolean;
  /** `null` if the node currently has no role, for example because it's down. */
  readonly role: TextView | null;
  /** The role without the parts that the node's facts already show, such as the term in "leader, term 2". */
  readonly shortRole: TextView | null;
  /** The node's problems, such as "down", "paused" or "cut off". Empty if it's up and can reach every other node. */
  readonly troubles: readonly (NodeProblem & ChangeFlag)[];
  readonly onDisk: NodeStorageView;
  /** The state that the node loses when it crashes. */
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

/** A node's row of cells, such as its log. */
export interface CellRowView extends CellRow {
  readonly cells: readonly (SummaryCell & ChangeFlag)[];
  /** How many cells the last move removed from the row. */
  readonly removedCount: number;
}

/** `previousNode` is the same node one move earlier. Without it, nothing is flagged as new. */
export function buildNodeView(node: BoardNode, previousNode: BoardNode = node): NodeView {
  const { isInCharge = false, facts = [], row } = node.summary;
  const previousValues = new Map(previousNode.summary.facts?.map(({ name, value }) => [name, value]));
  const shortRole = getShortRole(node);
  const factViews = facts.map((fact) => ({ ...fact, isNew: previousValues.get(fact.name) !== fact.value }));
  const rowView = row ? buildCellRowView(row, previousNode.summary.row?.cells ?? []) : null;
  return {
    name: node.name,
    clock: node.clock === undefined ? null : { text: `${node.clock}`, isNew: node.clock !== previousNode.clock },
    isInCharge,
    role: node.role === null ? null : { text: formatRole(node.role), isNew: node.role !== previousNode.role },
    shortRole: shortRole ? { text: shortRole, isNew: shortRole !== getShortRole(previousNode) } : null,
    troubles: listNodeProblems(node).map((problem) => ({
      ...problem,
      isNew: !listNodeProblems(previousNode).some(({ text }) => text === problem.text),
    })),
    onDisk: { facts: factViews.filter(({ isOnDisk }) => isOnDisk), row: row?.isOnDisk ? rowView : null },
    inMemory: { facts: factViews.filter(({ isOnDisk }) => !isOnDisk), row: row?.isOnDisk ? null : rowView },
  };
}

/** A node that isn't up always has at least one problem, even if its game doesn't list any. */
const listNodeProblems = ({ status, troubles }: BoardNode): readonly NodeProblem[] =>
  status === 'up' || troubles.length > 0 ? troubles : [statusToNodeProblem(status)];

/** Replaces `{}` with "empty", because not every learner knows that notation for the empty set. */
const formatRole = (role: string): string => (role === '{}' ? 'empty' : role);

/** Removes the comma-separated parts of the role that repeat a fact. Returns '' if nothing is left. */
const getShortRole = ({ role, summary: { facts = [] } }: BoardNode): string =>
  formatRole(role ?? '')
    .split(', ')
    .filter((part) => facts.every(({ name, value }) => part !== value && !part.endsWith(`${name} ${value}`)))
    .join(', ');

/** Flags the cells that are new. Cells have no IDs, so each is paired with an equal cell in the previous row. */
function buildCellRowView(row: CellRow, previousCells: readonly SummaryCell[]): CellRowView {
  const unpairedCells = [...previousCells];
  const cells = row.cells.map((cell) => {
    const index = unpairedCells.findIndex(({ text, tag }) => text === cell.text && tag === cell.tag);
    const [match] = index < 0 ? [] : unpairedCells.splice(index, 1);
    return { ...cell, isNew: match === undefined || match.mark !== cell.mark };
  });
  // A cell doesn't count as removed if the same text is still in its position, as when only a counter in its tag has
  // gone up.
  const removedCells = unpairedCells.filter((cell) => row.cells[previousCells.indexOf(cell)]?.text !== cell.text);
  return { ...row, cells, removedCount: removedCells.length };
}

/** Longer rows are summarised, because they're tiring to listen to when moving from one node to the next. */
const MAX_SPOKEN_CELLS = 4;

/** Describes a node's state for screen readers. A long row is only summarised here; see `describeLongRow`. */
export function describeNodeView({ name, clock, isInCharge, role, troubles, onDisk, inMemory }: NodeView): string {
  const statuses = [
    ...(troubles.length > 0 ? troubles.map(describeTextView) : ['up']),
    ...(isInCharge ? ['in charge'] : []),
  ];
  return [
    `${name} is ${statuses.join(' and ')}${role ? `: ${describeTextView(role)}` : ''}.`,
    ...(clock ? [`Its clock shows ${describeTextView(clock)}.`] : []),
    ...describeStorage('On disk', onDisk, role),
    ...describeStorage('In memory only', inMemory, role),
  ].join(' ');
}

/** Returns a sentence such as "On disk: term 2; log: x, y." in a list, or an empty list if there's nothing to say. */
function describeStorage(heading: string, { facts, row }: NodeStorageView, role: TextView | null): readonly string[] {
  // Skip the facts that the role already mentions.
  const extraFacts = facts.filter(({ name, value }) => !role?.text.includes(`${name} ${value}`));
  const parts = [
    ...extraFacts.map((fact) => appendChangeNote(`${fact.name} ${fact.value}`, fact)),
    // Leave out the row's name if it would repeat the heading, as in "On disk: disk: …".
    ...(row ? [heading === `On ${row.name}` ? describeCellRow(row) : `${row.name}: ${describeCellRow(row)}`] : []),
  ];
  return parts.length === 0 ? [] : [`${heading}: ${parts.join('; ')}.`];
}

export const describeCellRow = (row: CellRowView): string =>
  row.cells.length > MAX_SPOKEN_CELLS ? summariseRow(row) : describeCells(row);

/**
 * Removes the facts and row with these names from a node's view, because screen readers find them in the fact table
 * instead.
 */
export function omitFacts(view: NodeView, names: readonly string[]): NodeView {
  const filterStorage = ({ facts, row }: NodeStorageView): NodeStorageView => ({
    facts: facts.filter(({ name }) => !names.includes(name)),
    row: row && names.includes(row.name) ? null : row,
  });
  return { ...view, onDisk: filterStorage(view.onDisk), inMemory: filterStorage(view.inMemory) };
}

/**
 * Describes every cell of a row that `describeNodeView` only summarises. Returns `null` if the node has no such row.
 */
export function describeLongRow({ name, onDisk, inMemory }: NodeView): string | null {
  const row = onDisk.row ?? inMemory.row;
  return row && row.cells.length > MAX_SPOKEN_CELLS ? `The whole ${row.name} of ${name}: ${describeCells(row)}.` : null;
}

/** Returns text such as "6 entries, 4 committed, the last is x". */
function summariseRow(row: CellRowView): string {
  const marks = [...new Set(row.cells.flatMap(({ mark }) => mark ?? []))];
  const counts = marks.map((mark) => `${row.cells.filter((cell) => cell.mark === mark).length} ${mark}`);
  const lastCellText = describeCells({ ...row, cells: row.cells.slice(-1) });
  return [`${row.cells.length} entries`, ...counts, `the last is ${lastCellText}`].join(', ');
}

function describeCells({ cells, removedCount }: CellRowView): string {
  const cellTexts = cells.map((cell) =>
    appendChangeNote([cell.tag, cell.text, cell.mark].filter((part) => part !== undefined).join(' '), cell),
  );
  return `${cellTexts.join(', ') || 'empty'}${removedCount > 0 ? `, and ${removedCount} just removed` : ''}`;
}

const describeTextView = (view: TextView): string => appendChangeNote(view.text, view);
const appendChangeNote = (text: string, { isNew }: ChangeFlag): string => (isNew ? `${text} (just changed)` : text);
