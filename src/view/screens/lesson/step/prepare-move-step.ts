/** What a step with moves needs before it can show its board. It is worked out once, if possible ahead of the step. */
import { movesOfSolution } from '#content/actions/move.ts';
import type { AskOf } from '#content/lessons/step.ts';
import { stepPlay } from '#view/figures/play/step-play.ts';
import { sceneryOfGame, type Scenery } from '#view/figures/stage/scenery.ts';
import { settingOfStep, type StepOnTimeline } from '#view/figures/timeline/step-story.ts';
import { hasTimeline } from '#view/figures/timeline/story.ts';
import { loadGame } from '#simulation/puzzles/load-game.ts';

export interface MoveSetUp extends StepOnTimeline {
  /** Only a game that is written by hand has this, because it is played on the stage. */
  readonly scenery: Scenery | undefined;
}

const setUps = new WeakMap<AskOf<'move'>, MoveSetUp>();

/** Rejects if the code of the protocol cannot be loaded. */
export async function loadSetUp(ask: AskOf<'move'>): Promise<MoveSetUp | undefined> {
  if (setUps.has(ask)) return setUps.get(ask);
  const loaded = await loadGame(ask.system);
  if (loaded.ok && !setUps.has(ask)) {
    const play = stepPlay(loaded.value, ask);
    const { game, start } = play;
    const setting = settingOfStep(play);
    const scenery = hasTimeline(game)
      ? undefined
      : sceneryOfGame(game, [...start, ...movesOfSolution(ask)], setting.telling.hides, start.length);
    setUps.set(ask, { ...play, setting, scenery });
  }
  return setUps.get(ask);
}
