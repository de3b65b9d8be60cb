/** Checks which facts are marked on the final board of every round in the course. */
import { describe, expect, test } from 'vitest';
import type { ProvenPuzzle, ProvenRound } from '#content/compiled.ts';
import { buildClaimBoard } from '#view/figures/game-replay/claim-board.ts';
import { buildFinalBoard } from '#view/figures/game-replay/final-board.ts';
import { getNodeMarks, type BoardMarking } from '#view/figures/board-model/marks.ts';
import { buildNodeTags, formatTagWithOwner } from '#view/figures/board-model/node-tags.ts';
import { listBoardTargets } from '#view/figures/board/target-labels.ts';
import { getSolutionPath } from '#simulation/puzzles/attempt.ts';
import { isRoundImpossible, judgeClaimAnswer } from '#simulation/puzzles/judge.ts';
import { resolveNearMissPath } from '#simulation/puzzles/round-paths.ts';
import { getEndingMarks } from '#view/screens/puzzles/ending/ending-marks.ts';
import type { BoardState } from '#simulation/simulator/board.ts';
import { replayAll } from '#simulation/simulator/replay.ts';
import { buildRoundGame, coursePuzzles } from '#tests/simulation/puzzles/course-rounds.ts';

const rounds = (coursePuzzles as readonly ProvenPuzzle[]).flatMap(({ id, hides, rounds: puzzleRounds }) =>
  puzzleRounds.map((round) => ({ name: `${id}/${round.id}`, round, hides })),
);
const findRound = (name: string) => rounds.find((entry) => entry.name === name)!;

const listMarkedFacts = ({ nodes }: BoardState, marking: BoardMarking): readonly string[] =>
  nodes.flatMap((node, nodeIndex) =>
    buildNodeTags(node, undefined, [], getNodeMarks(nodeIndex, marking)).flatMap((tag) =>
      tag.isMarked ? (formatTagWithOwner(node.name, tag) ?? []) : [],
    ),
  );

/**
 * Lists the facts that are marked once the round's solution has been played, or its example attempt if it's impossible.
 */
function listFinalMarks(round: ProvenRound, hides: ProvenPuzzle['hides']): readonly string[] {
  const game = buildRoundGame(round);
  const { replay } = replayAll(
    game.system,
    isRoundImpossible(round) ? resolveNearMissPath(game, round) : getSolutionPath(round),
  );
  const board = buildFinalBoard(game, replay, round.evidence);
  return listMarkedFacts(board.state, getEndingMarks(round, board, hides));
}

/** Lists the facts about nodes that count as a correct answer to the round's claim. Only wrong answers have a `why`. */
function listAcceptedFacts(round: ProvenRound, hides: ProvenPuzzle['hides']): readonly string[] {
  const { state, fixedLayout } = buildClaimBoard(buildRoundGame(round), round, hides);
  const isNodeFact = (label: string): boolean => state.nodes.some(({ name }) => label.startsWith(`${name}: `));
  return listBoardTargets(state, fixedLayout.hides).filter(
    (label) => isNodeFact(label) && judgeClaimAnswer(round.claim!, label).why === undefined,
  );
}

describe('an impossible round', () => {
  test.each(rounds.filter(({ round }) => isRoundImpossible(round) && round.claim?.facts))(
    '$name marks exactly the facts that its claim accepts',
    ({ round, hides }) => {
      expect(listFinalMarks(round, hides).toSorted()).toEqual(listAcceptedFacts(round, hides).toSorted());
    },
  );

  test.each([
    ['effect-before-cause/lamport-counts', 'A: events question (1)'],
    ['reading-the-past/they-overlap', 'A: holds x'],
    ['new-then-old/stored-first', 'A: holds x'],
    ['the-stand-in/strict', 'A: holds x'],
    ['the-stand-in/handed-off', 'A: holds x'],
    ['the-later-write/hybrid-seen', 'A: timestamp 1 by A'],
    ['counted-differently/the-larger-of-each', 'A: visitors heard of 2'],
    ['one-vote-each/in-one-term', 'C: votes 1 of 2 needed'],
    ['three-terms-for-nothing/spread-wide', 'A: voted for A'],
    ['two-values-chosen/by-the-rules', 'A: accepted x at ballot 1'],
    ['told-compacted/compare-the-revision', 'etcd: revision 5'],
  ])('%s marks “%s”', (name, label) => {
    const { round, hides } = findRound(name);
    expect(listFinalMarks(round, hides)).toContain(label);
  });
});

describe('a round that can be solved', () => {
  test.each([
    'answer-both-sides/give-up-an-answer',
    'effect-before-cause/the-reverse',
    'two-who-lead/at-the-same-moment',
    'three-terms-for-nothing/dice-and-network',
    'duelling-proposers/four-ballots',
    'a-write-too-late/not-seen-yet',
    'waking-the-herd/the-herd',
  ])('%s ends in a state that its protocol allows, so nothing is marked as broken', (name) => {
    const { round, hides } = findRound(name);
    expect(listFinalMarks(round, hides)).toEqual([]);
  });

  test.each([
    ['charged-or-not/one-silence', ['Customer: pay 20 → cannot know']],
    ['charged-or-not/three-retries', ['Customer: pay 20 → cannot know']],
    ['new-then-old/overlap-alone', ['C: holds nothing', 'Client 2: read → nothing']],
    ['one-vote-each/half-of-four', ['A: leader', 'C: leader']],
    ['committed-and-gone/counting-copies', ['S1: log term 2 overwriting']],
    ['committed-and-gone/a-vote-for-anyone', ['S1: log term 2 overwriting']],
    ['a-write-too-late/two-believers', ['Client 1: writing', 'Client 1: lease ends at 1']],
    ['told-compacted/from-now-on', ['Watcher: sees no key', 'Watcher: watches from 4']],
    ['waking-the-herd/past-its-session', ['Client 3: created lock-1']],
  ])('%s marks the violation, and nothing that the protocol allows', (name, expectedMarks) => {
    const { round, hides } = findRound(name);
    expect(listFinalMarks(round, hides)).toEqual(expectedMarks);
  });
});

test('a candidate in a split vote shows that it has voted for itself', () => {
  const { round } = findRound('three-terms-for-nothing/dice-and-network');
  const game = buildRoundGame(round);
  const { state } = buildFinalBoard(game, replayAll(game.system, getSolutionPath(round)).replay);
  expect(listBoardTargets(state, []).filter((label) => label.includes('voted for'))).toEqual([
    'A: voted for A',
    'B: voted for B',
    'C: voted for C',
  ]);
});
