/** What a step with moves needs before it can show its board. It is worked out once, if possible ahead of the step. */
import { getSolutionMoveIndexes } from '#content/actions/move.ts';
import type { StepActionOf } from '#content/lessons/step.ts';
import { createStepPlay } from '#view/figures/play/step-play.ts';
import { buildGameScenery, type Scenery } from '#view/figures/stage/scenery.ts';
import { buildStepBoardConfig, type TimelineStepPlay } from '#view/figures/timeline/step-story.ts';
import { hasTimeline } from '#view/figures/timeline/story.ts';
import { loadGame } from '#simulation/puzzles/load-game.ts';

export interface PreparedMoveStep extends TimelineStepPlay {
  /** Only a game that is written by hand has this, because it is played on the stage. */
  readonly scenery: Scenery | undefined;
}

const setUps = new WeakMap<StepActionOf<'move'>, PreparedMoveStep>();

/** Rejects if the code of the protocol cannot be loaded. */
export async function prepareMoveStep(ask: StepActionOf<'move'>): Promise<PreparedMoveStep | undefined> {
  if (setUps.has(ask)) return setUps.get(ask);
  const loaded = await loadGame(ask.system);
  if (loaded.ok && !setUps.has(ask)) {
    const play = createStepPlay(loaded.value, ask);
    const { game, start } = play;
    const setting = buildStepBoardConfig(play);
    const scenery = hasTimeline(game)
      ? undefined
      : buildGameScenery(game, [...start, ...getSolutionMoveIndexes(ask)], setting.telling.hides, start.length);
    setUps.set(ask, { ...play, setting, scenery });
  }
  return setUps.get(ask);
}
