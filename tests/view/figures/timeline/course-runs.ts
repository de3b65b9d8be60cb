/** Runs of every round, repair and lesson board of the course that is played on a timeline. */
import { join } from 'node:path';
import { createGameSync } from '#authoring/loaded-protocols.ts';
import { hashText, createRandom } from '#base/random.ts';
import { loadCompiledContent } from '#build/compiled-content.ts';
import { getSolutionMoveIndexes } from '#content/actions/move.ts';
import type { ModuleContent, PuzzlePages } from '#content/compiled.ts';
import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import { applyRepairChoice, listRepairChoices } from '#content/puzzles/repair.ts';
import { buildFinalBoard } from '#view/figures/play/final-board.ts';
import { createStepPlay } from '#view/figures/play/step-play.ts';
import type { TimelineOptions } from '#view/figures/timeline/deciding-facts.ts';
import { applyStoryEnding } from '#view/figures/timeline/ending.ts';
import { buildStepBoardConfig } from '#view/figures/timeline/step-story.ts';
import { hasTimeline, buildStory, addReceiversToLabels, type Story } from '#view/figures/timeline/story.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import type { MovePath } from '#simulation/puzzles/play.ts';
import { resolveNearMissPath, resolveOpeningPath } from '#simulation/puzzles/round-paths.ts';
import { getEndingMarks } from '#view/screens/puzzles/ending-marks.ts';
import { getRoundTimelineOptions, getPuzzleTimelineOptions } from '#view/screens/puzzles/timeline-options.ts';
import { lastState, replayAll, type Replay } from '#simulation/simulator/replay.ts';
import { chooseSweepSize } from '#tests/support/sweep.ts';
import { isPinned } from '#tests/support/pinned-course.ts';

export interface CourseRun {
  readonly id: string;
  readonly game: Game;
  readonly replay: Replay<unknown, unknown>;
  readonly telling: TimelineOptions;
  readonly story: Story;
}

const { files } = loadCompiledContent(join(import.meta.dirname, '../../../..'));
const puzzles = files.flatMap(({ name, json }) =>
  /^puzzles-\d/.test(name) ? (JSON.parse(json) as PuzzlePages).puzzles.filter(({ id }) => isPinned(id)) : [],
);

function gameOf(system: PuzzleSystem): Game {
  const game = createGameSync(system);
  if (!game.ok) throw new Error(game.error.reason);
  return game.value;
}

const allRounds = puzzles.flatMap((puzzle) =>
  puzzle.rounds.map((round) => ({ id: `${puzzle.id}/${round.id}`, puzzle, round, game: gameOf(round.system) })),
);

export const timelineRounds = allRounds.filter(({ game }) => hasTimeline(game));
export const stageRounds = allRounds.filter(({ game }) => !hasTimeline(game));

export const getTimelineRound = (id: string): (typeof timelineRounds)[number] =>
  timelineRounds.find((each) => each.id === id)!;

/** Without its edits, a puzzle is like one from the course of an earlier release. */
export function buildEndingRun(id: string, isEdited = true): CourseRun {
  const { puzzle, round, game } = getTimelineRound(id);
  const telling: TimelineOptions = isEdited ? getRoundTimelineOptions(puzzle, round) : { hides: puzzle.hides };
  const path = round.truth.kind === 'possible' ? round.truth.path : resolveNearMissPath(game, round);
  const { replay } = replayAll(game.system, path);
  const board = buildFinalBoard(game, replay, round.evidence);
  const marks = getEndingMarks(round, board, puzzle.hides);
  const story = applyStoryEnding(
    buildStory(game, replay, telling),
    { state: board.state, marks, highlights: telling.highlights },
    telling,
  );
  return { id: isEdited ? id : `${id} without edits`, game, replay, telling, story };
}

export function buildCourseRun(id: string, game: Game, path: MovePath, telling: TimelineOptions): CourseRun {
  const { replay } = replayAll(game.system, path);
  return {
    id: `${id} ${path.join('-')}`,
    game,
    replay,
    telling,
    story: addReceiversToLabels(buildStory(game, replay, telling)),
  };
}

const WALK_LENGTH = 14;

export function generateRandomWalks(id: string, game: Game, start: MovePath): readonly MovePath[] {
  const random = createRandom(hashText(id));
  return Array.from({ length: chooseSweepSize(1, 25) }, () => {
    const path = [...start];
    let state = lastState(replayAll(game.system, start).replay);
    for (let count = 0; count < WALK_LENGTH; count++) {
      const moves = game.system.moves(state);
      if (moves.length === 0) break;
      const index = Math.floor(random() * moves.length);
      path.push(index);
      state = game.system.apply(state, moves[index]);
    }
    return path;
  });
}

const roundRuns = (): readonly CourseRun[] =>
  timelineRounds.flatMap(({ id, puzzle, round, game }) => [
    buildEndingRun(id),
    buildEndingRun(id, false),
    ...generateRandomWalks(id, game, resolveOpeningPath(game, round)).flatMap((path) => [
      buildCourseRun(id, game, path, getRoundTimelineOptions(puzzle, round)),
      buildCourseRun(`${id} without edits`, game, path, { hides: puzzle.hides }),
    ]),
  ]);

const repairRuns = (): readonly CourseRun[] =>
  puzzles.flatMap(({ repair, ...puzzle }) =>
    repair
      ? listRepairChoices(repair).flatMap((choice) => {
          if (choice.truth?.kind !== 'possible') return [];
          const game = gameOf(applyRepairChoice(repair, choice));
          const id = `${puzzle.id}/repair/${choice.id}`;
          return hasTimeline(game)
            ? buildCourseRun(id, game, choice.truth.path, getPuzzleTimelineOptions(puzzle, repair))
            : [];
        })
      : [],
  );

const lessonRuns = (): readonly CourseRun[] =>
  files
    .flatMap(({ name, json }) => (name.startsWith('module-') ? (JSON.parse(json) as ModuleContent).sections : []))
    .flatMap(({ steps }) => steps)
    .flatMap(({ id, ask }) => {
      if (ask?.kind !== 'move') return [];
      const play = createStepPlay(gameOf(ask.system), ask);
      const { game, start } = play;
      if (!hasTimeline(game)) return [];
      const { telling } = buildStepBoardConfig(play);
      const paths = [start, [...start, ...getSolutionMoveIndexes(ask)], ...generateRandomWalks(id, game, start)];
      return paths.map((path) => buildCourseRun(id, game, path, telling));
    });

/** The stored runs, and seeded random walks from each opening. */
export const listCourseRuns = (): readonly CourseRun[] => [...roundRuns(), ...repairRuns(), ...lessonRuns()];
