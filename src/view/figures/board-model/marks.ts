/**
 * Matches the marks that highlight nodes at the end of a round. A mark is either a fragment of a phrase shown on a
 * node, or the full label of one target, such as "B: voted for A".
 */
import type { BoardNode } from '#simulation/simulator/board.ts';
import type { CellRow, NodeFact } from '#simulation/simulator/node-summary.ts';

export type MarkPhrases = readonly string[];

export interface BoardMarking {
  /** The marks that apply to every node. */
  readonly phrases: MarkPhrases;
  /** Additional marks, which only apply to `senders`: the nodes that sent the messages shown as evidence. */
  readonly causes?: { readonly phrases: MarkPhrases; readonly senders: readonly number[] };
  /** Whether the marked phrases show what went wrong or what prevented it. */
  readonly meaning: 'broken' | 'safe';
}

export const getNodeMarks = (nodeIndex: number, { phrases: commonMarks, causes }: BoardMarking): MarkPhrases =>
  causes?.senders.includes(nodeIndex) ? [...commonMarks, ...causes.phrases] : commonMarks;

export const matchesAnyMark = (phrase: string | null | undefined, marks: MarkPhrases): boolean =>
  marks.some((mark) => phrase?.includes(mark));

export const formatFactPhrase = ({ name, value }: NodeFact): string => `${name} ${value}`;

export const formatRowPhrase = ({ name, cells }: CellRow): string =>
  `${name} ${cells.map(({ text, mark }) => (mark ? `${text} ${mark}` : text)).join(', ') || 'empty'}`;

/** Lists the phrases on a node that a fragment can match: its role, its facts and its row of cells. */
export const listMarkablePhrases = ({ role, summary: { facts = [], row } }: BoardNode): readonly string[] => [
  ...(role === null ? [] : [role]),
  ...facts.map(formatFactPhrase),
  ...(row ? [formatRowPhrase(row)] : []),
];
