/**
 * Finds what a finished round points at on the machines. A mark is a piece of text that a phrase on a machine contains,
 * or the whole words of one target, such as "B: voted for A".
 */
import type { BoardNode } from '#simulation/simulator/board.ts';
import type { CellRow, NodeFact } from '#simulation/simulator/node-summary.ts';

export type MarkPhrases = readonly string[];

export interface BoardMarking {
  readonly pieces: MarkPhrases;
  /** Further pieces, which only count on the machines that sent the messages on the board. */
  readonly causes?: { readonly pieces: MarkPhrases; readonly senders: readonly number[] };
  /** Whether the marked phrases are what went wrong, or what prevented it. */
  readonly meaning: 'broken' | 'safe';
}

export const getNodeMarks = (self: number, { pieces, causes }: BoardMarking): MarkPhrases =>
  causes?.senders.includes(self) ? [...pieces, ...causes.pieces] : pieces;

export const matchesAnyMark = (phrase: string | null | undefined, marks: MarkPhrases): boolean =>
  marks.some((mark) => phrase?.includes(mark));

export const formatFactPhrase = ({ name, value }: NodeFact): string => `${name} ${value}`;

export const formatRowPhrase = ({ name, cells }: CellRow): string =>
  `${name} ${cells.map(({ text, mark }) => (mark ? `${text} ${mark}` : text)).join(', ') || 'empty'}`;

/** Every phrase on a machine that a mark can point at. */
export const listMarkablePhrases = ({ role, summary: { facts = [], row } }: BoardNode): readonly string[] => [
  ...(role === null ? [] : [role]),
  ...facts.map(formatFactPhrase),
  ...(row ? [formatRowPhrase(row)] : []),
];
