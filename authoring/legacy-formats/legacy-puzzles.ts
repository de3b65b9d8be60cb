/**
 * The puzzles of the first release had `live` in place of `parts`, any number of hints, and no `reasons`. They are
 * converted as they are read, and what they lack is left out.
 */
import * as z from 'zod';
import { markup } from '#content/ids.ts';
import { truth } from '#content/puzzles/puzzle-truth.ts';
import { puzzle, round, type Puzzle, type Round } from '#content/puzzles/puzzle.ts';

const [possible, impossible] = truth.options;
const sources = z.string().min(1).optional().describe('The first release wrote this for a long proof. It is ignored.');

const firstRound = round.omit({ parts: true, reasons: true, claim: true }).extend({
  live: z.string().describe('The goal as a sentence with its current values. It becomes the only part of the goal.'),
  hints: z.array(markup).min(1).describe('The hints, in the order in which the player gets them.'),
  hintMoves: z.int().min(1).optional().describe('It is ignored, because the solver can show every move.'),
  truth: z
    .discriminatedUnion('kind', [possible.extend({ sources }), impossible.extend({ sources })])
    .optional()
    .describe('The result of the search. npm run prove writes it, so never edit it by hand.'),
});

export const legacyPuzzleSchema = puzzle.extend({
  rounds: z.array(firstRound).min(1).max(4).describe('The rounds, in the format of the first release.'),
});

/** What a file in `puzzles/` may hold. */
export type PuzzleFile = Puzzle | z.infer<typeof legacyPuzzleSchema>;

const withRounds = z.object({ rounds: z.array(z.looseObject({})) });

/** Each file is checked against one schema only, so that its author is not told what the other form lacks. */
export function selectPuzzleSchema(json: unknown): typeof puzzle | typeof legacyPuzzleSchema {
  const rounds = withRounds.safeParse(json).data?.rounds ?? [];
  const isFirst = rounds.some((each) => 'live' in each) && !rounds.some((each) => 'reasons' in each || 'claim' in each);
  return isFirst ? legacyPuzzleSchema : puzzle;
}

export const convertLegacyPuzzle = (file: PuzzleFile): Puzzle => ({
  ...file,
  rounds: file.rounds.map((each) => ('live' in each ? convertedRound(each) : withOneList(each))),
});

/** Up to 1.1.0, an impossible round listed the marks of its ending apart from the facts that its claim accepts. */
function withOneList(written: Round): Round {
  const { marks: _marks, causes: _causes, ...rest } = written;
  return written.claim?.facts && written.truth?.kind === 'impossible' ? rest : written;
}

function convertedRound({ live, hintMoves: _hintMoves, ...rest }: z.infer<typeof firstRound>): Round {
  // A part is a phrase, and the sentences that quote it have a full stop of their own.
  const text = live.trim().replace(/\.$/, '');
  return { ...rest, parts: text === '' ? [] : [{ text, when: rest.goal }], reasons: [] };
}

/** Later rules do not hold for such a round. No other round can have an empty list of reasons. */
export const isLegacyRound = ({ reasons }: Round): boolean => reasons?.length === 0;
