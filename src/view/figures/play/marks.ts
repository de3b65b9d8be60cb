/**
 * Finds what a finished round points at on the machines. A mark is a piece of text that a phrase on a machine contains,
 * or the whole words of one target, such as "B: voted for A".
 */
import type { BoardNode } from '#simulation/simulator/board.ts';
import type { CellRow, Fact } from '#simulation/simulator/node-summary.ts';

export type Marks = readonly string[];

export interface BoardMarking {
  readonly pieces: Marks;
  /** Further pieces, which only count on the machines that sent the messages on the board. */
  readonly causes?: { readonly pieces: Marks; readonly senders: readonly number[] };
  /** Whether the marked phrases are what went wrong, or what prevented it. */
  readonly meaning: 'broken' | 'safe';
}

export const marksOn = (self: number, { pieces, causes }: BoardMarking): Marks =>
  causes?.senders.includes(self) ? [...pieces, ...causes.pieces] : pieces;

export const isMarked = (phrase: string | null | undefined, marks: Marks): boolean =>
  marks.some((mark) => phrase?.includes(mark));

export const factPhrase = ({ name, value }: Fact): string => `${name} ${value}`;

export const rowPhrase = ({ name, cells }: CellRow): string =>
  `${name} ${cells.map(({ text, mark }) => (mark ? `${text} ${mark}` : text)).join(', ') || 'empty'}`;

/** Every phrase on a machine that a mark can point at. */
export const phrasesOn = ({ role, summary: { facts = [], row } }: BoardNode): readonly string[] => [
  ...(role === null ? [] : [role]),
  ...facts.map(factPhrase),
  ...(row ? [rowPhrase(row)] : []),
];
