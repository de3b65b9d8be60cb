import type { PuzzleAttemptFields } from '#study/progress/log/event.ts';
import { getLogPosition } from '#study/progress/log/log-position.ts';
import type { Projection } from './projection.ts';
import type { PuzzleRound, PuzzleRow } from './rows.ts';

const SOLVES_KEPT = 8;
const untried: PuzzleRound = { prediction: null, open: null, solves: [], isSolved: false };

/** What the learner predicted in a puzzle, where they left each round, and how they solved it. */
export const puzzleProjection: Projection<'puzzle'> = {
  initial: (puzzle) => ({ puzzle, rounds: {}, cards: [], lastAt: 0 }),
  on: {
    puzzlePredicted: (row, event) =>
      changed(row, event, (round) => ({
        ...round,
        prediction: round.prediction ?? { choice: event.choice, isRight: event.isRight },
      })),
    puzzleAttempted: (row, event) => {
      const { rung, path, hints, wrongClaims, at } = event;
      return changed(row, event, (round) => ({ ...round, open: { rung, path, hints, wrongClaims, at } }));
    },
    puzzleSolved: (row, event) => {
      const { rung, moves, isClean, at } = event;
      const solved = changed(row, event, (round) => ({
        ...round,
        open: null,
        solves: [...round.solves, { rung, moves, isClean, at }].slice(-SOLVES_KEPT),
        isSolved: round.isSolved || rung === 'alone',
      }));
      const cards = [...new Set([...row.cards, ...event.cards])];
      return cards.length > row.cards.length ? { ...solved, cards, added: getLogPosition(event) } : solved;
    },
  },
};

function changed(
  row: PuzzleRow,
  { round, at }: Pick<PuzzleAttemptFields, 'round'> & { readonly at: number },
  change: (round: PuzzleRound) => PuzzleRound,
): PuzzleRow {
  // A restored file can give a round any name, even `constructor`, which every object inherits.
  const known = Object.hasOwn(row.rounds, round) ? row.rounds[round] : undefined;
  return { ...row, rounds: { ...row.rounds, [round]: change(known ?? untried) }, lastAt: at };
}
