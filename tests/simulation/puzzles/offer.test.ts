import { expect, test } from 'vitest';
import type { ProvenRound } from '#content/compiled.ts';
import { buildGuidedOffer } from '#simulation/puzzles/guide/guided-offer.ts';
import { lastState } from '#simulation/simulator/replay.ts';
import { fixturePuzzle } from '#tests/support/fixture-puzzle.ts';
import { createShopGame, playSentences } from './shop-game.ts';

const delivery = 'Customer’s request to pay 20 (try 1) reaches Shop';

test.each([
  [delivery, 1],
  ['Customer’s request times out', 0],
])('a hint reveals “%s” even if it’s under More, and reveals nothing else', (sentence, messageCount) => {
  const play = { game: createShopGame(), round: fixturePuzzle.rounds[0] as ProvenRound, start: [] };
  const state = lastState(playSentences(play.game, ['Customer pays 20']));
  const guide = { actions: [], faults: [], more: [delivery] };
  const plainOffer = buildGuidedOffer(play, guide, state);
  expect(plainOffer).toMatchObject({ moves: [], board: { messages: [] } });

  const hintedOffer = buildGuidedOffer(
    play,
    guide,
    state,
    plainOffer.allMoves.find((move) => move.sentence === sentence)!.index,
  );
  expect(hintedOffer.moves).toMatchObject([{ sentence }]);
  expect(hintedOffer.board.messages).toHaveLength(messageCount);
});
