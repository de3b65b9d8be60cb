/** A round's table of facts is laid out in advance. These tests play random games to check that no row is missing. */
import { expect, test } from 'vitest';
import { createRandom } from '#base/random.ts';
import { getTagHeading } from '#view/figures/board/fact-rows.ts';
import { buildGameLayout } from '#view/figures/board/fixed-layout.ts';
import { buildNodeTags } from '#view/figures/board-model/node-tags.ts';
import { resolveNearMissPath, resolveOpeningPath } from '#simulation/puzzles/round-paths.ts';
import { lastState, replayAll } from '#simulation/simulator/replay.ts';
import { buildRoundGame, coursePuzzles, courseRounds } from './course-rounds.ts';
import { hasTimeline } from '#view/figures/timeline/events.ts';

const GAME_COUNT = 20;
const MAX_MOVES_PER_GAME = 16;

const stageRounds = courseRounds.filter(([, , round]) => !hasTimeline(buildRoundGame(round)));

test.each(stageRounds)('%s / %s: no move adds a row to the table of facts', (puzzleId, _roundId, round) => {
  const game = buildRoundGame(round);
  const path = round.truth?.kind === 'possible' ? round.truth.path : resolveNearMissPath(game, round);
  const { table, hides } = buildGameLayout(game, path, coursePuzzles.find((puzzle) => puzzle.id === puzzleId)?.hides);
  const random = createRandom(2);
  const seenHeadings = new Set<string>();
  for (let gameIndex = 0; gameIndex < GAME_COUNT; gameIndex++) {
    let state = lastState(replayAll(game.system, resolveOpeningPath(game, round)).replay);
    for (let moveCount = 0; moveCount < MAX_MOVES_PER_GAME && game.isWithin(state); moveCount++) {
      const { nodes } = game.board(state);
      for (const server of table.servers) {
        for (const tag of buildNodeTags(nodes[server]!, undefined, hides, [])) seenHeadings.add(getTagHeading(tag));
      }
      const moves = game.system.moves(state);
      if (moves.length === 0) break;
      state = game.system.apply(state, moves[Math.floor(random() * moves.length)]);
    }
  }
  expect([...seenHeadings].filter((heading) => table.rows.every((row) => row.heading !== heading))).toEqual([]);
});
