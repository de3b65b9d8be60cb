import { expect, test } from 'vitest';
import { listBoardMoves } from '#simulation/puzzles/board-moves.ts';
import { getDistinctMessageLabel } from '#view/figures/board-model/chips.ts';
import { buildNodeTags } from '#view/figures/board-model/node-tags.ts';
import type { Round } from '#content/puzzles/puzzle.ts';
import { interpolateObservations, compileCondition } from '#simulation/puzzles/game-condition.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { sampleUntilRelease } from '#tests/support/sweep.ts';
import { buildRoundGame, coursePuzzles, courseRounds } from './course-rounds.ts';
import { getWorldBudget, listBudgetedFaults, describeTimersLeft } from '#view/figures/timeline/budgets.ts';
import { FAULT_BUTTONS } from '#view/figures/timeline/faults.ts';

/** How many positions to compare in each round, in breadth-first order from the initial position. */
const MAX_POSITIONS = 400;

/** Requests are only numbered to tell apart two messages on the same link, so the numbers themselves don't matter. */
const stripRequestNumber = (label: string) => label.replace(/request \d/, 'request');

/**
 * Returns a position's moves and its `look`, which serialises everything that a sighted player can see. Each move has a
 * `look` too.
 */
function buildPosition(game: Game, { goal, parts }: Round, hides: readonly string[], state: unknown) {
  const isGoal = compileCondition(goal, game);
  const board = game.board(state);
  const describeMessageLook = (key: string) => {
    const message = board.messages.find((candidate) => candidate.key === key)!;
    return `${message.from} ${message.to} ${message.isIdle ? `idle ${message.brief}` : stripRequestNumber(getDistinctMessageLabel([message], board.messages))}`;
  };
  const nodes = board.nodes.map((node) => [
    node.status,
    node.summary.isInCharge,
    buildNodeTags(node, undefined, hides, []),
  ]);
  const systemMoves = game.system.moves(state);
  const moves = (isGoal(state) ? [] : listBoardMoves(game, state, isGoal)).map(
    ({ index, sentence, handles: [handle] }) => ({
      sentence,
      step: systemMoves[index],
      isButton: handle?.on !== 'message',
      look: JSON.stringify(handle?.on === 'message' ? [describeMessageLook(handle.key), handle.verb] : handle),
    }),
  );
  const look = JSON.stringify([
    nodes,
    board.notes,
    board.cuts,
    board.messages.map(({ key }) => describeMessageLook(key)).toSorted(),
    moves.flatMap((move) => (move.isButton ? [move.look] : [])).toSorted(),
    describeTimersLeft(game, state),
    listBudgetedFaults(game).map((fault) => getWorldBudget(state)[FAULT_BUTTONS[fault].budget]),
    parts.map(({ text, when }) => [interpolateObservations(text, game, state), compileCondition(when, game)(state)]),
    isGoal(state),
  ]);
  return { state, look, moves };
}

/**
 * Looks for two positions that look the same but behave differently, and returns the path to each. Returns an empty
 * list if there are none among the first `MAX_POSITIONS` positions.
 */
function findLookalikes(round: Round, hides: readonly string[]) {
  const game = buildRoundGame(round);
  const initialState = game.system.init();
  // `way` holds the sentences of the moves that lead to a position.
  const queue = [{ ...buildPosition(game, round, hides, initialState), way: [] as string[] }];
  const positionsByKey = new Map(queue.map((position) => [game.system.key(initialState), position]));
  const behavioursByLook = new Map<string, { results: string; way: string[] }>();
  for (const [index, { state, look, moves, way }] of queue.entries()) {
    if (index === MAX_POSITIONS) break;
    const results = moves.map((move) => {
      const nextState = game.system.apply(state, move.step);
      const key = game.system.key(nextState);
      if (!positionsByKey.has(key)) {
        const position = { ...buildPosition(game, round, hides, nextState), way: [...way, move.sentence] };
        positionsByKey.set(key, position);
        queue.push(position);
      }
      return `${move.look} ${positionsByKey.get(key)?.look}`;
    });
    const behaviour = { results: results.toSorted().join('\n'), way };
    const firstBehaviour = behavioursByLook.get(look) ?? behaviour;
    if (firstBehaviour.results !== behaviour.results) return [firstBehaviour.way.join('; '), way.join('; ')];
    behavioursByLook.set(look, firstBehaviour);
  }
  return [];
}

test.each(sampleUntilRelease(courseRounds, 8))(
  '%s / %s: positions that look the same offer the same moves with the same results',
  (puzzleId, _roundId, round) => {
    expect(findLookalikes(round, coursePuzzles.find((puzzle) => puzzle.id === puzzleId)?.hides ?? [])).toEqual([]);
  },
);
