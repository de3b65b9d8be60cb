/** Everything that a round's screen says must agree with its game, whichever path the player takes. */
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

const WALK_COUNT = 36;
const MAX_MOVES_PER_WALK = 25;

/** Returns the positions along the stored solution, plus those of seeded random walks that branch off from it. */
function samplePositions(game: Game, { goal, truth }: Round): readonly unknown[] {
  const isGoal = compileCondition(goal, game);
  const solutionStates = replayAll(game.system, truth?.kind === 'possible' ? truth.path : []).replay.states;
  const random = createRandom(27);
  const positions = new Map(solutionStates.map((state) => [game.system.key(state), state]));
  for (let walk = 0; walk < WALK_COUNT; walk++) {
    let state = solutionStates[walk % solutionStates.length];
    for (let moveCount = 0; moveCount < MAX_MOVES_PER_WALK && !isGoal(state); moveCount++) {
      const nextStates = game.system
        .moves(state)
        .map((move) => game.system.apply(state, move))
        .filter((nextState) => game.isWithin(nextState) || isGoal(nextState));
      if (nextStates.length === 0) break;
      state = nextStates[Math.floor(random() * nextStates.length)];
      positions.set(game.system.key(state), state);
    }
  }
  return [...positions.values()];
}

/** The observations that count the nodes marked as in charge on the board. */
const inChargeObservations = ['leaders', 'believedHolders', 'primaries'];

describe.each(sampleUntilRelease(courseRounds, 16))('%s / %s', (_, _roundId, round) => {
  test('the checklist, the nodes and the forbidden moves agree with the game in every sampled position', () => {
    const game = withForbiddenMoves(buildRoundGame(round), round);
    const isGoal = compileCondition(round.goal, game);
    const errors = new Set<string>();
    for (const state of samplePositions(game, round)) {
      const { nodes, messages } = game.board(state);
      const isTicked = round.parts.every(({ when }) => compileCondition(when, game)(state));
      if (round.parts.length > 0 && isTicked !== isGoal(state)) {
        errors.add(`all parts ticked: ${isTicked}, unlike the goal`);
      }
      const inChargeCount = nodes.filter(({ summary }) => summary.isInCharge).length;
      for (const name of inChargeObservations.filter((observation) =>
        JSON.stringify(round.parts).includes(`"${observation}"`),
      )) {
        if (game.observations[name]?.(state) !== inChargeCount) errors.add(`${name} differs from the machines`);
      }
      const clocks = new Set(nodes.flatMap(({ clock }) => clock ?? []));
      const clocksApart = game.observations['clocksApart']?.(state);
      if (clocksApart !== undefined && (clocksApart === 0) !== (clocks.size === 1)) {
        errors.add('the clocks differ from the machines');
      }
      if (isGoal(state)) continue;
      const forbiddenMoves = game.forbidden?.(state) ?? [];
      for (const { handle, rule } of forbiddenMoves) {
        if (rule === BEYOND_LIMITS_MESSAGE) errors.add(`no rule for ${JSON.stringify(handle)}`);
      }
      const handles = [
        ...listBoardMoves(game, state, isGoal).flatMap((move) => move.handles),
        ...forbiddenMoves.map(({ handle }) => handle),
      ];
      for (const { key, noun, to, from } of messages) {
        // A message needs no explanation if its receiver isn't up, or if its sender and receiver both show a problem,
        // such as being cut off.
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

/**
 * Random walks can miss the few positions where a goal condition that isn't on the checklist matters, so these rounds
 * are searched in full.
 */
const roundsWithUnlistedCondition = courseRounds.filter(([, , { goal, parts, truth }]) => {
  const isListed = (condition: Condition) => JSON.stringify(parts).includes(JSON.stringify(condition));
  return truth?.kind === 'possible' && parts.length > 0 && 'all' in goal && !goal.all.every(isListed);
});

test.each(roundsWithUnlistedCondition)(
  'no position of %s / %s has a completed checklist without being a win',
  (_, _roundId, round) => {
    const game = buildRoundGame(round);
    const play = { game, round: round as ProvenRound, start: resolveOpeningPath(game, round) };
    const isTicked = compileCondition({ all: round.parts.map(({ when }) => when) }, game);
    const { positions } = buildPositionGraph(play, 100_000)!;
    expect(positions.filter(({ state, movesToGoal }) => isTicked(state) && movesToGoal > 0).length).toBe(0);
  },
);

const atLeast = (count: number, of: string): Condition => ({ atLeast: count, of });
const atMost = (count: number, of: string): Condition => ({ atMost: count, of });
const getRound = (id: string) => courseRounds.find((entry) => entry[1] === id)?.[2] as Round;

/** Returns the final states of all shortest solutions, using breadth-first search. */
function findShortestSolutionEnds(game: Game, goal: Condition): readonly unknown[] {
  const isGoal = compileCondition(goal, game);
  const { moves, apply, key, init } = game.searchSystem;
  const seenKeys = new Set<string>();
  let layer = [init()];
  while (layer.length > 0 && !layer.some(isGoal)) {
    const successors = layer.flatMap((state) => moves(state).map((move) => apply(state, move)));
    layer = successors.filter((state) => !seenKeys.has(key(state)) && seenKeys.add(key(state)));
  }
  return layer.filter(isGoal);
}

describe('the correct answer to a round’s prediction', () => {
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
    const round = getRound(id);
    const game = buildRoundGame(round);
    const endStates = findShortestSolutionEnds(game, round.goal);
    expect(endStates.length).toBeGreaterThan(0);
    expect(endStates.every(compileCondition(claim, game))).toBe(true);
  });

  test.each([
    ['bounded-delay', 'silence', 4],
    ['with-a-key', 'charges', 1],
    ['two-rounds', 'informed', 4],
    ['spread-wide', 'leaderlessTerms', 1],
  ])('is the true maximum in %s: %s of %i', (id, observation, max) => {
    const game = buildRoundGame(getRound(id));
    const searchForCount = (count: number) => {
      const isReached = compileCondition(atLeast(count, observation), game);
      return search(game.system, (state) => game.isWithin(state) && isReached(state), { limit: 10_000 }).kind;
    };
    expect([searchForCount(max), searchForCount(max + 1)]).toEqual(['found', 'impossible']);
  });
});

test('a leader is told why it may not commit an entry from an earlier term', () => {
  const round = getRound('own-term-first');
  const game = withForbiddenMoves(buildRoundGame(round), round);
  const state = [
    'S1 wins an election with the votes of S1 and S2',
    'S1 appends a new entry to its log',
    'S1 wins an election with the votes of S1 and S2',
    'S1 copies an entry to S2',
  ].reduce(
    (currentState, sentence) =>
      game.system.apply(
        currentState,
        game.system.moves(currentState).find((move) => game.describeMove(currentState, move) === sentence),
      ),
    game.system.init(),
  );
  expect(game.forbidden?.(state)).toContainEqual({
    handle: { on: 'node', node: 0, verb: expect.stringMatching(/commit/i) },
    rule: expect.stringContaining('an entry from its own term'),
  });
});
