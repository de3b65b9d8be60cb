import { expect, test } from 'vitest';
import { randomFrom } from '#base/random.ts';
import { headingOf } from '#view/figures/stage/fact-rows.ts';
import { sceneryOfGame } from '#view/figures/stage/scenery.ts';
import { tagsOf } from '#view/figures/board/node-tags.ts';
import { nearMissOf, startOf } from '#simulation/puzzles/round-paths.ts';
import { lastState, replayAll } from '#simulation/simulator/replay.ts';
import { gameOf, puzzles, rounds } from './course-rounds.ts';
import { hasTimeline } from '#view/figures/timeline/story.ts';

const GAMES = 20;
const MOVES_A_GAME = 16;

const onStage = rounds.filter(([, , round]) => !hasTimeline(gameOf(round)));

test.each(onStage)('%s / %s: no move adds a row to the table of facts', (id, _round, round) => {
  const game = gameOf(round);
  const path = round.truth?.kind === 'possible' ? round.truth.path : nearMissOf(game, round);
  const { table, hides } = sceneryOfGame(game, path, puzzles.find((puzzle) => puzzle.id === id)?.hides);
  const random = randomFrom(2);
  const seen = new Set<string>();
  for (let played = 0; played < GAMES; played++) {
    let state = lastState(replayAll(game.system, startOf(game, round)).replay);
    for (let made = 0; made < MOVES_A_GAME && game.isWithin(state); made++) {
      const { nodes } = game.board(state);
      for (const self of table.servers) {
        for (const tag of tagsOf(nodes[self]!, undefined, hides, [])) seen.add(headingOf(tag));
      }
      const moves = game.system.moves(state);
      if (moves.length === 0) break;
      state = game.system.apply(state, moves[Math.floor(random() * moves.length)]);
    }
  }
  expect([...seen].filter((heading) => table.rows.every((row) => row.heading !== heading))).toEqual([]);
});
