/** What the screen of a round says must agree with its game, whichever way the player takes. */
import { describe, expect, test } from 'vitest';
import { buildPositionGraph } from '#authoring/prove/position-graph.ts';
import type { ProvenRound } from '#content/compiled.ts';
import type { Condition } from '#content/puzzles/puzzle-system.ts';
import type { Round } from '#content/puzzles/puzzle.ts';
import { listBoardMoves } from '#simulation/puzzles/board-moves.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { compileCondition } from '#simulation/puzzles/game-condition.ts';
import { BEYOND_LIMITS_MESSAGE, withForbiddenMoves } from '#simulation/puzzles/forbidden-moves.ts';
import { resolveOpeningPath } from '#simulation/puzzles/round-paths.ts';
import { replayAll } from '#simulation/simulator/replay.ts';
import { search } from '#simulation/simulator/search.ts';
import { createRandom } from '#base/random.ts';
import { sampleUntilRelease } from '#tests/support/sweep.ts';
import { buildRoundGame, courseRounds } from './course-rounds.ts';

const WALKS = 36;
const WALK_MOVES = 25;

/** The positions of the stored solution, and of seeded walks that leave it after any number of moves. */
function positionsOf(game: Game, { goal, truth }: Round): readonly unknown[] {
  const isGoal = compileCondition(goal, game);
  const stored = replayAll(game.system, truth?.kind === 'possible' ? truth.path : []).replay.states;
  const random = createRandom(27);
  const positions = new Map(stored.map((state) => [game.system.key(state), state]));
  for (let walk = 0; walk < WALKS; walk++) {
    let state = stored[walk % stored.length];
    for (let made = 0; made < WALK_MOVES && !isGoal(state); made++) {
      const next = game.system
        .moves(state)
        .map((step) => game.system.apply(state, step))
        .filter((after) => game.isWithin(after) || isGoal(after));
      if (next.length === 0) break;
      state = next[Math.floor(random() * next.length)];
      positions.set(game.system.key(state), state);
    }
  }
  return [...positions.values()];
}

/** The observations that count the machines which the board marks as being in charge. */
const inCharge = ['leaders', 'believedHolders', 'primaries'];

describe.each(sampleUntilRelease(courseRounds, 16))('%s / %s', (_, _id, round) => {
  test('the checklist, the machines and the refused moves agree in every position that is tried', () => {
    const game = withForbiddenMoves(buildRoundGame(round), round);
    const isGoal = compileCondition(round.goal, game);
    const errors = new Set<string>();
    for (const state of positionsOf(game, round)) {
      const { nodes, messages } = game.board(state);
      const isTicked = round.parts.every(({ when }) => compileCondition(when, game)(state));
      if (round.parts.length > 0 && isTicked !== isGoal(state)) {
        errors.add(`all parts ticked: ${isTicked}, unlike the goal`);
      }
      const marked = nodes.filter(({ summary }) => summary.isInCharge).length;
      for (const name of inCharge.filter((each) => JSON.stringify(round.parts).includes(`"${each}"`))) {
        if (game.observations[name]?.(state) !== marked) errors.add(`${name} differs from the machines`);
      }
      const clocks = new Set(nodes.flatMap(({ clock }) => clock ?? []));
      const apart = game.observations['clocksApart']?.(state);
      if (apart !== undefined && (apart === 0) !== (clocks.size === 1)) {
        errors.add('the clocks differ from the machines');
      }
      if (isGoal(state)) continue;
      const forbidden = game.forbidden?.(state) ?? [];
      for (const { handle, rule } of forbidden) {
        if (rule === BEYOND_LIMITS_MESSAGE) errors.add(`no rule for ${JSON.stringify(handle)}`);
      }
      const handles = [
        ...listBoardMoves(game, state, isGoal).flatMap((move) => move.handles),
        ...forbidden.map(({ handle }) => handle),
      ];
      for (const { key, noun, to, from } of messages) {
        const isHeld =
          nodes[to]?.status !== 'up' || [from, to].every((node) => (nodes[node]?.troubles.length ?? 0) > 0);
        if (!isHeld && !handles.some((handle) => handle.on === 'message' && handle.key === key)) {
          errors.add(`nothing says why the ${noun} cannot arrive`);
        }
      }
    }
    expect([...errors]).toEqual([]);
  });
});

/** Walks can miss the few positions in which it matters that a condition of the goal isn't on the checklist. */
const withUnlistedCondition = courseRounds.filter(([, , { goal, parts, truth }]) => {
  const isListed = (condition: Condition) => JSON.stringify(parts).includes(JSON.stringify(condition));
  return truth?.kind === 'possible' && parts.length > 0 && 'all' in goal && !goal.all.every(isListed);
});

test.each(withUnlistedCondition)('no position of %s / %s has a full checklist but no win', (_, _id, round) => {
  const game = buildRoundGame(round);
  const play = { game, round: round as ProvenRound, start: resolveOpeningPath(game, round) };
  const isTicked = compileCondition({ all: round.parts.map(({ when }) => when) }, game);
  const { positions } = buildPositionGraph(play, 100_000)!;
  expect(positions.filter(({ state, distance }) => isTicked(state) && distance > 0).length).toBe(0);
});

const atLeast = (count: number, of: string): Condition => ({ atLeast: count, of });
const atMost = (count: number, of: string): Condition => ({ atMost: count, of });
const roundOf = (id: string) => courseRounds.find((each) => each[1] === id)?.[2] as Round;

/** The ends of all shortest solutions. */
function shortestEnds(game: Game, goal: Condition): readonly unknown[] {
  const isGoal = compileCondition(goal, game);
  const { moves, apply, key, init } = game.searchSystem;
  const seen = new Set<string>();
  let layer = [init()];
  while (layer.length > 0 && !layer.some(isGoal)) {
    const reached = layer.flatMap((state) => moves(state).map((step) => apply(state, step)));
    layer = reached.filter((state) => !seen.has(key(state)) && seen.add(key(state)));
  }
  return layer.filter(isGoal);
}

describe('the right answer to a guess', () => {
  test.each<[string, Condition]>([
    ['one-silence', atMost(0, 'losses')],
    ['three-retries', atMost(0, 'losses')],
    ['without-a-key', atLeast(2, 'tries')],
    ['key-in-a-second-write', atLeast(1, 'crashes')],
    ['give-up-consistency', atLeast(1, 'staleReads')],
    ['give-up-an-answer', atMost(0, 'readsAnswered')],
    ['overlap-alone', atMost(0, 'writesAcknowledged')],
    ['backwards', atLeast(1, 'followersBehind')],
    ['hybrid-unseen', atLeast(1, 'ticks')],
    ['three-rounds', { is: 3, of: 'rounds' }],
    ['at-the-same-moment', atMost(1, 'leadersInOneTerm')],
    ['a-vote-for-anyone', atMost(2, 'newestTerm')],
    ['set-the-timeouts', atLeast(2, 'spread')],
    ['two-believers', atMost(1, 'holders')],
  ])('holds at the end of every shortest solution of %s', (id, claim) => {
    const round = roundOf(id);
    const game = buildRoundGame(round);
    const ends = shortestEnds(game, round.goal);
    expect(ends.length).toBeGreaterThan(0);
    expect(ends.every(compileCondition(claim, game))).toBe(true);
  });

  test.each([
    ['bounded-delay', 'silence', 4],
    ['with-a-key', 'charges', 1],
    ['two-rounds', 'informed', 4],
    ['spread-wide', 'leaderlessTerms', 1],
  ])('names the most that can happen in %s: %s of %i', (id, observation, most) => {
    const game = buildRoundGame(roundOf(id));
    const reach = (count: number) => {
      const isReached = compileCondition(atLeast(count, observation), game);
      return search(game.system, (state) => game.isWithin(state) && isReached(state), { limit: 10_000 }).kind;
    };
    expect([reach(most), reach(most + 1)]).toEqual(['found', 'impossible']);
  });
});

test('a leader is told why it may not commit an entry from an earlier term', () => {
  const round = roundOf('own-term-first');
  const game = withForbiddenMoves(buildRoundGame(round), round);
  const state = [
    'S1 wins an election with the votes of S1 and S2',
    'S1 appends a new entry to its log',
    'S1 wins an election with the votes of S1 and S2',
    'S1 copies an entry to S2',
  ].reduce(
    (before, said) =>
      game.system.apply(
        before,
        game.system.moves(before).find((step) => game.describeMove(before, step) === said),
      ),
    game.system.init(),
  );
  expect(game.forbidden?.(state)).toContainEqual({
    handle: { on: 'node', node: 0, verb: expect.stringMatching(/commit/i) },
    rule: expect.stringContaining('an entry from its own term'),
  });
});
