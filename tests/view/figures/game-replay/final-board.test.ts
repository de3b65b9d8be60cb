import { expect, test } from 'vitest';
import { buildFinalBoard } from '#view/figures/game-replay/final-board.ts';
import { getNodeMarks } from '#view/figures/board-model/marks.ts';
import { describeNodeView, buildNodeView } from '#view/figures/board-model/node-view.ts';
import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import { resolveOpeningPath } from '#simulation/puzzles/round-paths.ts';
import { lastState, replayAll } from '#simulation/simulator/replay.ts';
import { loadGameOrThrow } from '#tests/support/loaded-game.ts';

/** Plays the moves that these sentences describe from the initial state, and checks that all of them were made. */
async function playMoves(system: PuzzleSystem, sentences: string[]) {
  const game = await loadGameOrThrow(system);
  const { replay } = replayAll(game.system, resolveOpeningPath(game, { start: sentences }));
  expect(replay.moves).toHaveLength(sentences.length);
  return { game, replay, board: game.board(lastState(replay)) };
}

const bothTriesArriveMoves = [
  'Customer pays 20',
  'Customer’s request times out',
  'Customer’s request to pay 20 (try 1) reaches Shop',
  'Customer’s request to pay 20 (try 2) reaches Shop',
];

test('the winning board shows the decisive messages even though they’ve arrived, and counts the others', async () => {
  const system = { protocol: 'request-response', broken: 'noIdempotencyKey', options: { answersLater: false } };
  const { game, replay } = await playMoves(system, bothTriesArriveMoves);
  // The last argument is the evidence: phrases that pick out the decisive messages.
  const { state, hiddenMessageCount } = buildFinalBoard(game, replay, ['pay 20', 'pay 20']);
  expect(state.messages).toMatchObject([
    { brief: 'pay 20, try 1', hasArrived: true },
    { brief: 'pay 20, try 2', hasArrived: true },
  ]);
  // The shop's two responses are still in flight, and aren't part of the evidence.
  expect(hiddenMessageCount).toBe(2);
  expect(buildFinalBoard(game, replay).state.messages.map(({ brief }) => brief)).toEqual([
    'charged, try 1',
    'charged, try 2',
  ]);
});

test('a shop that recognises a key it hasn’t saved yet shows that key in its memory', async () => {
  const { board } = await playMoves(
    { protocol: 'request-response', broken: 'keyNotSavedWithWork' },
    bothTriesArriveMoves,
  );
  expect(board.nodes[0]?.summary.facts).toEqual([
    { name: 'saved keys', value: 'none', isOnDisk: true },
    { name: 'knows key', value: 'k1' },
    { name: 'to answer', value: 'try 1, 2' },
  ]);
});

test('messages have kinds and fade once they no longer matter, and a read says whether it started during the write', async () => {
  const { board } = await playMoves({ protocol: 'quorum-register', options: { r: 1, w: 1, writesBack: false } }, [
    'Client 1 writes x',
    'Client 2 reads the value',
    'Client 2’s query (request 2) reaches A',
    'A’s answer “nothing” (request 2) reaches Client 2',
  ]);
  // Each entry is a message's kind, followed by whether it's faded (`isIdle`).
  const messageStyles = new Set(board.messages.map(({ kind, isIdle = false }) => `${kind} ${isIdle}`));
  expect(messageStyles).toEqual(new Set(['data false', 'question true']));
  expect(board.nodes.at(-1)?.timing).toBe('began during “write x”');
});

test('a cause is only marked on the machines that sent the evidence', async () => {
  const { game, replay } = await playMoves({ protocol: 'request-response' }, bothTriesArriveMoves);
  const { state, senders } = buildFinalBoard(game, replay, ['pay 20']);
  const marking = { phrases: ['charges'], causes: { phrases: ['try'], senders }, meaning: 'broken' } as const;
  expect(
    Object.fromEntries(state.nodes.map(({ name }, nodeIndex) => [name, getNodeMarks(nodeIndex, marking)])),
  ).toEqual({
    Shop: ['charges'],
    Customer: ['charges', 'try'],
  });
});

test('a near miss can end with a move that a rule forbids', async () => {
  const { game, replay } = await playMoves({ protocol: 'raft-steps' }, [
    'S1 wins an election with the votes of S1 and S2',
    'S1 appends a new entry to its log',
    'S1 copies an entry to S2',
  ]);
  expect(buildFinalBoard(game, replay, ['S3 tries to win term 2 with S2’s vote']).forbiddenMoves).toMatchObject([
    { handle: { node: 2 }, rule: expect.stringContaining('refuses its vote') },
  ]);
  // The same move, as it was worded in release 37c2a1b7.
  expect(buildFinalBoard(game, replay, ['S3 tries to win term 2 with S2']).forbiddenMoves).toHaveLength(1);
});

test('a machine that’s drawn as failed is never read out as being up', async () => {
  const { board } = await playMoves({ protocol: 'latency-outage' }, ['The replica in California fails']);
  expect(describeNodeView(buildNodeView(board.nodes[0]!))).toMatch(/^California is down/);
});
