import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import type { Puzzle, Round } from '#content/puzzles/puzzle.ts';
import { MAX_PROOF_STATES } from '#simulation/puzzles/prove.ts';
import { search } from '#simulation/simulator/search.ts';
import { type ContentIssue, issueAt, type Located } from '../issue.ts';
import { createGameSync } from '../loaded-protocols.ts';

/** Most moves happen within this many states, so a longer search is seldom needed. */
const FEW_STATES = 2_000;

/**
 * Finds names of moves that match nothing in any round of the puzzle. Such a name is misspelt, and it would make the
 * search answer that a goal cannot be reached, although it only lacks the move.
 */
export function checkMoveNames(puzzle: Located<Puzzle>): readonly ContentIssue[] {
  const { rounds } = puzzle.value;
  const isKnown = (name: string): boolean =>
    rounds.some((round) => happens(round, name, FEW_STATES)) ||
    rounds.some((round) => happens(round, name, MAX_PROOF_STATES));
  return rounds.flatMap((round, index) =>
    [...new Set([...(round.system.moves ?? []), ...round.traps.flatMap(({ moves = [] }) => moves)])]
      .filter((name) => !isKnown(name))
      .map((name) =>
        issueAt(
          puzzle,
          `rounds[${index}]`,
          `no move is called “${name}”; there are ${[...namesIn({ ...round.system, moves: undefined }, FEW_STATES)].toSorted().join(', ')}`,
        ),
      ),
  );
}

/** Whether a move with this name is possible in one of the first `limit` states of the round. */
const happens = ({ system }: Round, name: string, limit: number): boolean => namesIn(system, limit, name).has(name);

/** The names of all moves in the first `limit` states. The search ends early once it has met `wanted`. */
function namesIn(system: PuzzleSystem, limit: number, wanted?: string): ReadonlySet<string> {
  const names = new Set<string>();
  const game = createGameSync(system);
  if (!game.ok) return names;
  const { system: played, listMoveNames } = game.value;
  search(played, () => wanted !== undefined && names.has(wanted), {
    limit,
    allow: (move) => {
      for (const name of listMoveNames(move)) names.add(name);
      return true;
    },
  });
  return names;
}
