/** Plays every position that a reader can reach on the boards of the course's main steps. */
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { createGameSync } from '#authoring/loaded-protocols.ts';
import { loadCompiledContent } from '#build/compiled-content.ts';
import type { ModuleContent } from '#content/compiled.ts';
import type { StepActionOf } from '#content/lessons/step.ts';
import { describeLastMove } from '#view/figures/play/describe-last-move.ts';
import {
  replayStepMoves,
  computeStepGoalStatus,
  buildStepBoard,
  createStepPlay,
  type StepPlay,
} from '#view/figures/play/step-play.ts';
import { describeNodeView, buildNodeView } from '#view/figures/board/node-view.ts';
import { listBoardTargets } from '#view/figures/stage/target-labels.ts';
import type { MovePath } from '#simulation/puzzles/play.ts';
import { buildStepBoardConfig, buildStepStory } from '#view/figures/timeline/step-story.ts';
import { buildActionButtons } from '#view/figures/timeline/action-buttons.ts';
import { assignButtonSlots } from '#view/figures/timeline/slots.ts';
import { buildTrayButtons } from '#view/figures/timeline/tray-buttons.ts';

const boards = loadCompiledContent(join(import.meta.dirname, '../../../..'))
  .files.flatMap(({ name, json }) => (name.startsWith('module-') ? (JSON.parse(json) as ModuleContent).sections : []))
  .flatMap(({ module, steps, mainSteps }) => steps.slice(0, mainSteps).map(({ id, ask }) => ({ module, id, ask })))
  .flatMap(({ module, id, ask }) => (ask?.kind === 'move' ? { module, id, ask } : []));

function playOf(ask: StepActionOf<'move'>): StepPlay {
  const game = createGameSync(ask.system);
  if (!game.ok) throw new Error(game.error.reason);
  return createStepPlay(game.value, ask);
}

function everyPosition(play: StepPlay, made: MovePath = []): readonly MovePath[] {
  if (computeStepGoalStatus(play, made) !== 'open') return [made];
  return [made, ...buildStepBoard(play, made).moves.flatMap(({ index }) => everyPosition(play, [...made, index]))];
}

function allWordsOf(play: StepPlay): string {
  const setting = buildStepBoardConfig(play);
  return everyPosition(play)
    .flatMap((made) => {
      const { state, moves } = buildStepBoard(play, made);
      const caption = made.length > 0 ? describeLastMove(play.game, replayStepMoves(play, made)) : '';
      const drawn = buildStepStory({ ...play, setting }, made, state).events.map(({ label }) => label);
      return [...drawn, ...listBoardTargets(state, []), ...moves.map(({ sentence }) => sentence), caption];
    })
    .join('\n');
}

describe.each(boards)('the board of $id', ({ module, ask }) => {
  const play = playOf(ask);
  const setting = buildStepBoardConfig(play);

  test('has a move to spare', () => {
    expect(ask.moves).toBeGreaterThan(ask.solution!.length);
  });

  test('offers a way on for as long as it gives no verdict, and has one button for each move', () => {
    for (const made of everyPosition(play).filter((each) => computeStepGoalStatus(play, each) === 'open')) {
      const { state, moves } = buildStepBoard(play, made);
      expect(moves.map(({ index }) => computeStepGoalStatus(play, [...made, index])).join()).toMatch(/open|won/);
      const buttons = [
        ...[undefined, ...setting.faults].flatMap((fault) => buildTrayButtons({ state, moves }, {}, fault)),
        ...buildActionButtons({ state, moves }, setting),
      ];
      expect(buttons.flatMap(({ index }) => index ?? []).toSorted((one, other) => one - other)).toEqual(
        moves.map(({ index }) => index),
      );
    }
  });

  test('leaves a button in its slot when another move is made, and gives no slot to two', () => {
    const opening = buildStepBoard(play, []);
    const first = assignButtonSlots(buildTrayButtons(opening, {}), []);
    for (const { index } of opening.moves) {
      const { state, moves } = buildStepBoard(play, [index]);
      const next = assignButtonSlots(buildTrayButtons({ state, moves }, {}), first);
      for (const { key, slot } of next) expect(first.find((old) => old.key === key)?.slot ?? slot).toBe(slot);
      expect(new Set(next.map(({ group, slot }) => `${group} ${slot}`)).size).toBe(next.length);
    }
  });

  test('uses none of the simulator’s words that the lessons do not explain', () => {
    expect(allWordsOf(play)).not.toMatch(/primary|backup|epoch|\bkeys?\b|version|elements|tick|→|·|\d\+\d/);
    // Module 5.1 only explains this term after its last board.
    if (module === '5.1') expect(allWordsOf(play)).not.toMatch(/acknowledg/);
  });
});

test('once the newer token has reached the storage, no order of the other messages is wrong', () => {
  const play = playOf(boards.find(({ id }) => id === 'number-each-lock')!.ask);
  const standings = everyPosition(play, [play.ask.solution![0]!.index]).map((made) =>
    computeStepGoalStatus(play, made),
  );
  expect(new Set(standings)).toEqual(new Set(['open', 'won']));
});

test('the lock’s board is won at the rejection, and a stored answer that also delivered the response still wins', () => {
  const play = playOf(boards.find(({ id }) => id === 'number-each-lock')!.ask);
  const then = (made: MovePath, words: RegExp): MovePath => [
    ...made,
    buildStepBoard(play, made).moves.find(({ sentence }) => words.test(sentence))!.index,
  ];
  const rejected = then(then([], /token 2 reaches Storage/), /token 1 reaches Storage/);
  expect(computeStepGoalStatus(play, rejected)).toBe('won');
  const { events } = buildStepStory(
    { ...play, setting: buildStepBoardConfig(play) },
    rejected,
    buildStepBoard(play, rejected).state,
  );
  expect(events.map(({ label }) => label)).toContain('rejects token 1');
  expect(computeStepGoalStatus(play, then(rejected, /reaches Job 1/))).toBe('won');
});

test('the failover is told without terms, because its board shows none', () => {
  const words = allWordsOf(playOf(boards.find(({ id }) => id === 'two-hold-one-dies')!.ask));
  expect(words).not.toMatch(/term|epoch| {2}/);
  expect(words).toContain('B takes over with an empty log');
  expect(words).toContain('C loses x, because it copies B’s log');
});

test('the cart’s question asks for both moves, and its only miss is answered before anything is removed', () => {
  const play = playOf(boards.find(({ id }) => id === 'tags-for-additions')!.ask);
  const misses = everyPosition(play).filter((made) => computeStepGoalStatus(play, made) === 'lost');
  expect(JSON.stringify(play.ask.prompt)).toMatch(/remove the tea.*cart arrives/);
  expect(misses.map((made) => describeLastMove(play.game, replayStepMoves(play, made)))).toEqual([
    'A now has both tags, A1 and B1',
  ]);
  expect(JSON.stringify(play.ask.missed)).toContain('has now seen both tags');
});
test('the shown answer lets B accept db3, as the steps after it assume', () => {
  const { solution } = boards.find(({ id }) => id === 'overtake-the-first-proposer')!.ask;
  expect(solution!.at(-1)!.sentence).toBe('C’s accept request for db3 in ballot 3 reaches B');
});

test('a row that is called disk is not read out as being on disk as well', () => {
  const { ask } = boards.find(({ id }) => id === 'saved-without-a-reply')!;
  const { nodes } = buildStepBoard(playOf(ask), []).state;
  expect(describeNodeView(buildNodeView(nodes[0]!))).toBe('DB is up. On disk: empty.');
});

test('a promise that has lost its button says so where it is drawn', () => {
  const play = playOf(boards.find(({ id }) => id === 'overtake-the-first-proposer')!.ask);
  expect(allWordsOf(play)).toContain('promise 3, accepted db2 to C (no longer matters)');
});
