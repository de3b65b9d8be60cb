import { expect, test } from 'vitest';
import { createRandom } from '#base/random.ts';
import { getTagHeading } from '#view/figures/stage/fact-rows.ts';
import { buildGameScenery } from '#view/figures/stage/scenery.ts';
import { buildNodeTags } from '#view/figures/board/node-tags.ts';
import { resolveNearMissPath, resolveOpeningPath } from '#simulation/puzzles/round-paths.ts';
import { lastState, replayAll } from '#simulation/simulator/replay.ts';
import { buildRoundGame, coursePuzzles, courseRounds } from './course-rounds.ts';
import { hasTimeline } from '#view/figures/timeline/story.ts';

const GAMES = 20;
const MOVES_A_GAME = 16;

const onStage = courseRounds.filter(([, , round]) => !hasTimeline(buildRoundGame(round)));

test.each(onStage)('%s / %s: no move adds a row to the table of facts', (id, _round, round) => {
  const game = buildRoundGame(round);
  const path = round.truth?.kind === 'possible' ? round.truth.path : resolveNearMissPath(game, round);
  const { table, hides } = buildGameScenery(game, path, coursePuzzles.find((puzzle) => puzzle.id === id)?.hides);
  const random = createRandom(2);
  const seen = new Set<string>();
  for (let played = 0; played < GAMES; played++) {
    let state = lastState(replayAll(game.system, resolveOpeningPath(game, round)).replay);
    for (let made = 0; made < MOVES_A_GAME && game.isWithin(state); made++) {
      const { nodes } = game.board(state);
      for (const self of table.servers) {
        for (const tag of buildNodeTags(nodes[self]!, undefined, hides, [])) seen.add(getTagHeading(tag));
      }
      const moves = game.system.moves(state);
      if (moves.length === 0) break;
      state = game.system.apply(state, moves[Math.floor(random() * moves.length)]);
    }
  }
  expect([...seen].filter((heading) => table.rows.every((row) => row.heading !== heading))).toEqual([]);
});
