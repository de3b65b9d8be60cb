/** Builds test runs for the puzzle rounds, repairs and lesson boards in the course that are played on a timeline. */
import { join } from 'node:path';
import { createGameSync } from '#authoring/loaded-protocols.ts';
import { hashText, createRandom } from '#base/random.ts';
import { loadCompiledContent } from '#build/content/compiled-content.ts';
import { getSolutionMoveIndexes } from '#content/actions/move.ts';
import type { ModuleContent, PuzzlePages } from '#content/compiled.ts';
import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import { applyRepairChoice, listRepairChoices } from '#content/puzzles/repair.ts';
import { buildFinalBoard } from '#view/figures/game-replay/final-board.ts';
import { createStepPlay } from '#view/figures/game-replay/step-play.ts';
import type { TimelineOptions } from '#view/figures/timeline/deciding-facts.ts';
import { applyEnding } from '#view/figures/timeline/ending.ts';
import { buildStepBoardConfig } from '#view/figures/timeline/step-timeline.ts';
import { hasTimeline, buildTimeline, addReceiversToLabels, type TimelineData } from '#view/figures/timeline/events.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import type { MovePath } from '#simulation/puzzles/play.ts';
import { resolveNearMissPath, resolveOpeningPath } from '#simulation/puzzles/round-paths.ts';
import { getEndingMarks } from '#view/screens/puzzles/ending/ending-marks.ts';
import { getRoundTimelineOptions, getPuzzleTimelineOptions } from '#view/screens/puzzles/timeline-options.ts';
import { lastState, replayAll, type Replay } from '#simulation/simulator/replay.ts';
import { chooseSweepSize } from '#tests/support/sweep.ts';
import { isPinned } from '#tests/support/pinned-course.ts';

export interface CourseRun {
  readonly id: string;
  readonly game: Game;
  readonly replay: Replay<unknown, unknown>;
  readonly timelineOptions: TimelineOptions;
  /** The model that the timeline draws: its lanes and their events. */
  readonly timeline: TimelineData;
}

const { files } = loadCompiledContent(join(import.meta.dirname, '../../../..'));
const puzzles = files.flatMap(({ name, json }) =>
  /^puzzles-\d/.test(name) ? (JSON.parse(json) as PuzzlePages).puzzles.filter(({ id }) => isPinned(id)) : [],
);

function createGameOrThrow(system: PuzzleSystem): Game {
  const game = createGameSync(system);
  if (!game.ok) throw new Error(game.error.reason);
  return game.value;
}

const allRounds = puzzles.flatMap((puzzle) =>
  puzzle.rounds.map((round) => ({
    id: `${puzzle.id}/${round.id}`,
    puzzle,
    round,
    game: createGameOrThrow(round.system),
  })),
);

/** The rounds that are played on a timeline. The others, `stageRounds`, are played on a stage. */
export const timelineRounds = allRounds.filter(({ game }) => hasTimeline(game));
export const stageRounds = allRounds.filter(({ game }) => !hasTimeline(game));

export const getTimelineRound = (id: string): (typeof timelineRounds)[number] =>
  timelineRounds.find((round) => round.id === id)!;

/**
 * Builds the run that's shown when a round ends: its solution, or its near miss if the goal is impossible. If
 * `usesTimelineOptions` is false, only the puzzle's `hides` list is applied, as for a puzzle that has no options. The
 * run's ID then ends in "without edits".
 */
export function buildEndingRun(id: string, usesTimelineOptions = true): CourseRun {
  const { puzzle, round, game } = getTimelineRound(id);
  const timelineOptions: TimelineOptions = usesTimelineOptions
    ? getRoundTimelineOptions(puzzle, round)
    : { hides: puzzle.hides };
  const path = round.truth.kind === 'possible' ? round.truth.path : resolveNearMissPath(game, round);
  const { replay } = replayAll(game.system, path);
  const board = buildFinalBoard(game, replay, round.evidence);
  const marks = getEndingMarks(round, board, puzzle.hides);
  const timeline = applyEnding(
    buildTimeline(game, replay, timelineOptions),
    { state: board.state, marks, highlights: timelineOptions.highlights },
    timelineOptions,
  );
  return { id: usesTimelineOptions ? id : `${id} without edits`, game, replay, timelineOptions, timeline };
}

/** Builds the run that follows `path` from the initial state. The path is appended to the run's ID. */
export function buildCourseRun(id: string, game: Game, path: MovePath, timelineOptions: TimelineOptions): CourseRun {
  const { replay } = replayAll(game.system, path);
  return {
    id: `${id} ${path.join('-')}`,
    game,
    replay,
    timelineOptions,
    timeline: addReceiversToLabels(buildTimeline(game, replay, timelineOptions)),
  };
}

const MAX_WALK_MOVES = 14;

/**
 * Extends `start` with up to `MAX_WALK_MOVES` random moves, seeded by `id`. Returns one path, or 25 in a full sweep.
 */
export function generateRandomWalks(id: string, game: Game, start: MovePath): readonly MovePath[] {
  const random = createRandom(hashText(id));
  return Array.from({ length: chooseSweepSize(1, 25) }, () => {
    const path = [...start];
    let state = lastState(replayAll(game.system, start).replay);
    for (let count = 0; count < MAX_WALK_MOVES; count++) {
      const moves = game.system.moves(state);
      if (moves.length === 0) break;
      const index = Math.floor(random() * moves.length);
      path.push(index);
      state = game.system.apply(state, moves[index]);
    }
    return path;
  });
}

const listRoundRuns = (): readonly CourseRun[] =>
  timelineRounds.flatMap(({ id, puzzle, round, game }) => [
    buildEndingRun(id),
    buildEndingRun(id, false),
    ...generateRandomWalks(id, game, resolveOpeningPath(game, round)).flatMap((path) => [
      buildCourseRun(id, game, path, getRoundTimelineOptions(puzzle, round)),
      buildCourseRun(`${id} without edits`, game, path, { hides: puzzle.hides }),
    ]),
  ]);

const listRepairRuns = (): readonly CourseRun[] =>
  puzzles.flatMap(({ repair, ...puzzle }) =>
    repair
      ? listRepairChoices(repair).flatMap((choice) => {
          if (choice.truth?.kind !== 'possible') return [];
          const game = createGameOrThrow(applyRepairChoice(repair, choice));
          const id = `${puzzle.id}/repair/${choice.id}`;
          return hasTimeline(game)
            ? buildCourseRun(id, game, choice.truth.path, getPuzzleTimelineOptions(puzzle, repair))
            : [];
        })
      : [],
  );

const listLessonRuns = (): readonly CourseRun[] =>
  files
    .flatMap(({ name, json }) => (name.startsWith('module-') ? (JSON.parse(json) as ModuleContent).sections : []))
    .flatMap(({ steps }) => steps)
    .flatMap(({ id, ask }) => {
      if (ask?.kind !== 'move') return [];
      const play = createStepPlay(createGameOrThrow(ask.system), ask);
      const { game, start } = play;
      if (!hasTimeline(game)) return [];
      const { timelineOptions } = buildStepBoardConfig(play);
      const paths = [start, [...start, ...getSolutionMoveIndexes(ask)], ...generateRandomWalks(id, game, start)];
      return paths.map((path) => buildCourseRun(id, game, path, timelineOptions));
    });

/** Lists the stored runs, plus seeded random walks from each opening position. */
export const listCourseRuns = (): readonly CourseRun[] => [
  ...listRoundRuns(),
  ...listRepairRuns(),
  ...listLessonRuns(),
];
