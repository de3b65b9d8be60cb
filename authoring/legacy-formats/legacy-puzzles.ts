/**
 * Puzzles from the first release had `live` instead of `parts`, any number of hints, and no `reasons`. They're
 * converted during parsing, and the features that they lack are left out.
 */
import * as z from 'zod';
import { markup } from '#content/ids.ts';
import { truth } from '#content/puzzles/puzzle-truth.ts';
import { puzzle, round, type Puzzle, type Round } from '#content/puzzles/puzzle.ts';

const [possibleTruth, impossibleTruth] = truth.options;
const sources = z.string().min(1).optional().describe('The first release wrote this for a long proof. It is ignored.');

const legacyRound = round.omit({ parts: true, reasons: true, claim: true }).extend({
  live: z.string().describe('The goal as a sentence with its current values. It becomes the only part of the goal.'),
  hints: z.array(markup).min(1).describe('The hints, in the order in which the player gets them.'),
  hintMoves: z.int().min(1).optional().describe('It is ignored, because the solver can show every move.'),
  truth: z
    .discriminatedUnion('kind', [possibleTruth.extend({ sources }), impossibleTruth.extend({ sources })])
    .optional()
    .describe('The result of the search. npm run prove writes it, so never edit it by hand.'),
});

export const legacyPuzzleSchema = puzzle.extend({
  rounds: z.array(legacyRound).min(1).max(4).describe('The rounds, in the format of the first release.'),
});

/** The contents of a file in `puzzles/`, in either the current or the legacy format. */
export type PuzzleFile = Puzzle | z.infer<typeof legacyPuzzleSchema>;

const fileWithRounds = z.object({ rounds: z.array(z.looseObject({})) });

/** Each file is validated against only one schema, so that its author doesn't get errors about the other format. */
export function selectPuzzleSchema(json: unknown): typeof puzzle | typeof legacyPuzzleSchema {
  const rounds = fileWithRounds.safeParse(json).data?.rounds ?? [];
  const isLegacy =
    rounds.some((sourceRound) => 'live' in sourceRound) &&
    !rounds.some((sourceRound) => 'reasons' in sourceRound || 'claim' in sourceRound);
  return isLegacy ? legacyPuzzleSchema : puzzle;
}

export const convertLegacyPuzzle = (file: PuzzleFile): Puzzle => ({
  ...file,
  rounds: file.rounds.map((sourceRound) =>
    'live' in sourceRound ? convertLegacyRound(sourceRound) : dropRedundantMarks(sourceRound),
  ),
});

/**
 * Up to 1.1.0, an impossible round listed its ending's `marks` and `causes` separately from its claim's `facts`. This
 * drops both if the claim has facts.
 */
function dropRedundantMarks(sourceRound: Round): Round {
  const { marks: _marks, causes: _causes, ...rest } = sourceRound;
  return sourceRound.claim?.facts && sourceRound.truth?.kind === 'impossible' ? rest : sourceRound;
}

function convertLegacyRound({ live, hintMoves: _hintMoves, ...rest }: z.infer<typeof legacyRound>): Round {
  // A part is a phrase, and the sentences that quote it add their own full stop.
  const text = live.trim().replace(/\.$/, '');
  return { ...rest, parts: text === '' ? [] : [{ text, when: rest.goal }], reasons: [] };
}

/** Only a converted round can have an empty list of reasons. Lint rules that were added later skip such a round. */
export const isLegacyRound = ({ reasons }: Round): boolean => reasons?.length === 0;
