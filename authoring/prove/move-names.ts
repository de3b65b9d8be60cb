import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import type { Puzzle, Round } from '#content/puzzles/puzzle.ts';
import { MAX_PROOF_STATES } from '#simulation/puzzles/prove.ts';
import { search } from '#simulation/simulator/search.ts';
import { type ContentIssue, issueAt, type Located } from '../issue.ts';
import { createGameSync } from '../loaded-protocols.ts';

/** Most moves come up within this many states, so a longer search is rarely needed. */
const QUICK_SEARCH_STATES = 2_000;

/**
 * Reports move names that don't match a move in any round of the puzzle. Such a name is a typo, and would make the
 * search report that a goal is unreachable just because the move was left out.
 */
export function checkMoveNames(puzzle: Located<Puzzle>): readonly ContentIssue[] {
  const { rounds } = puzzle.value;
  const isKnownMove = (name: string): boolean =>
    rounds.some((round) => canMoveOccur(round, name, QUICK_SEARCH_STATES)) ||
    rounds.some((round) => canMoveOccur(round, name, MAX_PROOF_STATES));
  return rounds.flatMap((round, index) =>
    [...new Set([...(round.system.moves ?? []), ...round.traps.flatMap(({ moves = [] }) => moves)])]
      .filter((name) => !isKnownMove(name))
      .map((name) =>
        issueAt(
          puzzle,
          `rounds[${index}]`,
          `no move is called “${name}”; there are ${[...collectMoveNames({ ...round.system, moves: undefined }, QUICK_SEARCH_STATES)].toSorted().join(', ')}`,
        ),
      ),
  );
}

/** Whether a move with this name is possible in one of the first `maxStates` states of the round. */
const canMoveOccur = ({ system }: Round, name: string, maxStates: number): boolean =>
  collectMoveNames(system, maxStates, name).has(name);

/** Collects the names of all moves in the first `maxStates` states. It stops early once it finds `targetName`. */
function collectMoveNames(system: PuzzleSystem, maxStates: number, targetName?: string): ReadonlySet<string> {
  const names = new Set<string>();
  const game = createGameSync(system);
  if (!game.ok) return names;
  const { system: gameSystem, listMoveNames } = game.value;
  search(gameSystem, () => targetName !== undefined && names.has(targetName), {
    limit: maxStates,
    // `allow` is only used to observe each move, so it never rejects one.
    allow: (move) => {
      for (const name of listMoveNames(move)) names.add(name);
      return true;
    },
  });
  return names;
}
