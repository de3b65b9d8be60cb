/** Runs of every round, repair and lesson board of the course that is played on a timeline. */
import { join } from 'node:path';
import { gameFor } from '#authoring/loaded-protocols.ts';
import { hashText, randomFrom } from '#base/random.ts';
import { compiledContent } from '#build/compiled-content.ts';
import { movesOfSolution } from '#content/actions/move.ts';
import type { ModuleContent, PuzzlePages } from '#content/compiled.ts';
import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import { repairedSystem, repairsOf } from '#content/puzzles/repair.ts';
import { finalBoard } from '#view/figures/play/final-board.ts';
import { stepPlay } from '#view/figures/play/step-play.ts';
import type { Telling } from '#view/figures/timeline/deciding-facts.ts';
import { withEnding } from '#view/figures/timeline/ending.ts';
import { settingOfStep } from '#view/figures/timeline/step-story.ts';
import { hasTimeline, storyOf, withReceivers, type Story } from '#view/figures/timeline/story.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import type { MovePath } from '#simulation/puzzles/play.ts';
import { nearMissOf, startOf } from '#simulation/puzzles/round-paths.ts';
import { endingMarks } from '#view/screens/puzzles/ending-marks.ts';
import { roundTelling, tellingOf } from '#view/screens/puzzles/timeline-options.ts';
import { lastState, replayAll, type Replay } from '#simulation/simulator/replay.ts';
import { sampleOrWhole } from '#tests/support/sweep.ts';
import { isPinned } from '#tests/support/pinned-course.ts';

export interface Run {
  readonly id: string;
  readonly game: Game;
  readonly replay: Replay<unknown, unknown>;
  readonly telling: Telling;
  readonly story: Story;
}

const { files } = compiledContent(join(import.meta.dirname, '../../../..'));
const puzzles = files.flatMap(({ name, json }) =>
  /^puzzles-\d/.test(name) ? (JSON.parse(json) as PuzzlePages).puzzles.filter(({ id }) => isPinned(id)) : [],
);

function gameOf(system: PuzzleSystem): Game {
  const game = gameFor(system);
  if (!game.ok) throw new Error(game.error.reason);
  return game.value;
}

const allRounds = puzzles.flatMap((puzzle) =>
  puzzle.rounds.map((round) => ({ id: `${puzzle.id}/${round.id}`, puzzle, round, game: gameOf(round.system) })),
);

export const rounds = allRounds.filter(({ game }) => hasTimeline(game));
export const roundsOnStage = allRounds.filter(({ game }) => !hasTimeline(game));

export const roundOf = (id: string): (typeof rounds)[number] => rounds.find((each) => each.id === id)!;

/** Without its edits, a puzzle is like one from the course of an earlier release. */
export function endingRun(id: string, isEdited = true): Run {
  const { puzzle, round, game } = roundOf(id);
  const telling: Telling = isEdited ? roundTelling(puzzle, round) : { hides: puzzle.hides };
  const path = round.truth.kind === 'possible' ? round.truth.path : nearMissOf(game, round);
  const { replay } = replayAll(game.system, path);
  const board = finalBoard(game, replay, round.evidence);
  const marks = endingMarks(round, board, puzzle.hides);
  const story = withEnding(
    storyOf(game, replay, telling),
    { state: board.state, marks, highlights: telling.highlights },
    telling,
  );
  return { id: isEdited ? id : `${id} without edits`, game, replay, telling, story };
}

export function runOf(id: string, game: Game, path: MovePath, telling: Telling): Run {
  const { replay } = replayAll(game.system, path);
  return { id: `${id} ${path.join('-')}`, game, replay, telling, story: withReceivers(storyOf(game, replay, telling)) };
}

const WALK_LENGTH = 14;

export function walksFrom(id: string, game: Game, start: MovePath): readonly MovePath[] {
  const random = randomFrom(hashText(id));
  return Array.from({ length: sampleOrWhole(1, 25) }, () => {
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

const roundRuns = (): readonly Run[] =>
  rounds.flatMap(({ id, puzzle, round, game }) => [
    endingRun(id),
    endingRun(id, false),
    ...walksFrom(id, game, startOf(game, round)).flatMap((path) => [
      runOf(id, game, path, roundTelling(puzzle, round)),
      runOf(`${id} without edits`, game, path, { hides: puzzle.hides }),
    ]),
  ]);

const repairRuns = (): readonly Run[] =>
  puzzles.flatMap(({ repair, ...puzzle }) =>
    repair
      ? repairsOf(repair).flatMap((choice) => {
          if (choice.truth?.kind !== 'possible') return [];
          const game = gameOf(repairedSystem(repair, choice));
          const id = `${puzzle.id}/repair/${choice.id}`;
          return hasTimeline(game) ? runOf(id, game, choice.truth.path, tellingOf(puzzle, repair)) : [];
        })
      : [],
  );

const lessonRuns = (): readonly Run[] =>
  files
    .flatMap(({ name, json }) => (name.startsWith('module-') ? (JSON.parse(json) as ModuleContent).sections : []))
    .flatMap(({ steps }) => steps)
    .flatMap(({ id, ask }) => {
      if (ask?.kind !== 'move') return [];
      const play = stepPlay(gameOf(ask.system), ask);
      const { game, start } = play;
      if (!hasTimeline(game)) return [];
      const { telling } = settingOfStep(play);
      const paths = [start, [...start, ...movesOfSolution(ask)], ...walksFrom(id, game, start)];
      return paths.map((path) => runOf(id, game, path, telling));
    });

/** The stored runs, and seeded random walks from each opening. */
export const courseRuns = (): readonly Run[] => [...roundRuns(), ...repairRuns(), ...lessonRuns()];
