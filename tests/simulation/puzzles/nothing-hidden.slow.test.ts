import { expect, test } from 'vitest';
import { listBoardMoves } from '#simulation/puzzles/board-moves.ts';
import { getDistinctMessageLabel } from '#view/figures/board/chips.ts';
import { buildNodeTags } from '#view/figures/board/node-tags.ts';
import type { Round } from '#content/puzzles/puzzle.ts';
import { interpolateObservations, compileCondition } from '#simulation/puzzles/game-condition.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { sampleUntilRelease } from '#tests/support/sweep.ts';
import { buildRoundGame, coursePuzzles, courseRounds } from './course-rounds.ts';
import { getWorldBudget, listBudgetedFaults, describeTimersLeft } from '#view/figures/timeline/budgets.ts';
import { FAULT_BUTTONS } from '#view/figures/timeline/faults.ts';

/** So many positions of each round are compared, in the order of their distance from its first one. */
const POSITIONS = 400;

/** Requests are numbered only to tell two messages on one wire apart, so the numbers themselves mean nothing. */
const unnumbered = (label: string) => label.replace(/request \d/, 'request');

/** What a sighted player sees of a position, and where each move that is offered there leads. */
function positionOf(game: Game, { goal, parts }: Round, hides: readonly string[], state: unknown) {
  const isGoal = compileCondition(goal, game);
  const board = game.board(state);
  const messageLook = (key: string) => {
    const message = board.messages.find((each) => each.key === key)!;
    return `${message.from} ${message.to} ${message.isIdle ? `idle ${message.brief}` : unnumbered(getDistinctMessageLabel([message], board.messages))}`;
  };
  const nodes = board.nodes.map((node) => [
    node.status,
    node.summary.isInCharge,
    buildNodeTags(node, undefined, hides, []),
  ]);
  const steps = game.system.moves(state);
  const moves = (isGoal(state) ? [] : listBoardMoves(game, state, isGoal)).map(
    ({ index, sentence, handles: [handle] }) => ({
      sentence,
      step: steps[index],
      isButton: handle?.on !== 'message',
      look: JSON.stringify(handle?.on === 'message' ? [messageLook(handle.key), handle.verb] : handle),
    }),
  );
  const look = JSON.stringify([
    nodes,
    board.notes,
    board.cuts,
    board.messages.map(({ key }) => messageLook(key)).toSorted(),
    moves.flatMap((move) => (move.isButton ? [move.look] : [])).toSorted(),
    describeTimersLeft(game, state),
    listBudgetedFaults(game).map((fault) => getWorldBudget(state)[FAULT_BUTTONS[fault].budget]),
    parts.map(({ text, when }) => [interpolateObservations(text, game, state), compileCondition(when, game)(state)]),
    isGoal(state),
  ]);
  return { state, look, moves };
}

/** The ways to two positions that look the same and behave differently, if there are any. */
function lookalikes(round: Round, hides: readonly string[]) {
  const game = buildRoundGame(round);
  const first = game.system.init();
  const queue = [{ ...positionOf(game, round, hides, first), way: [] as string[] }];
  const known = new Map(queue.map((position) => [game.system.key(first), position]));
  const behaviours = new Map<string, { results: string; way: string[] }>();
  for (const [count, { state, look, moves, way }] of queue.entries()) {
    if (count === POSITIONS) break;
    const results = moves.map((move) => {
      const after = game.system.apply(state, move.step);
      const key = game.system.key(after);
      if (!known.has(key)) {
        const position = { ...positionOf(game, round, hides, after), way: [...way, move.sentence] };
        known.set(key, position);
        queue.push(position);
      }
      return `${move.look} ${known.get(key)?.look}`;
    });
    const own = { results: results.toSorted().join('\n'), way };
    const other = behaviours.get(look) ?? own;
    if (other.results !== own.results) return [other.way.join('; '), way.join('; ')];
    behaviours.set(look, other);
  }
  return [];
}

test.each(sampleUntilRelease(courseRounds, 8))(
  '%s / %s: positions that look the same offer the same moves with the same results',
  (id, _round, round) => {
    expect(lookalikes(round, coursePuzzles.find((puzzle) => puzzle.id === id)?.hides ?? [])).toEqual([]);
  },
);
