/**
 * Computes what a step with moves needs in order to show its board. The result is cached, and ideally computed before
 * the step is reached.
 */
import { getSolutionMoveIndexes } from '#content/actions/move.ts';
import type { StepActionOf } from '#content/lessons/step.ts';
import { createStepPlay } from '#view/figures/game-replay/step-play.ts';
import { buildGameLayout, type FixedLayout } from '#view/figures/board/fixed-layout.ts';
import { buildStepBoardConfig, type TimelineStepPlay } from '#view/figures/timeline/step-timeline.ts';
import { hasTimeline } from '#view/figures/timeline/events.ts';
import { loadGame } from '#simulation/puzzles/load-game.ts';

export interface PreparedMoveStep extends TimelineStepPlay {
  /** Only set for a hand-written game, which is played on the stage instead of on a timeline. */
  readonly fixedLayout: FixedLayout | undefined;
}

const preparedStepCache = new WeakMap<StepActionOf<'move'>, PreparedMoveStep>();

/** Rejects if the protocol's code can't be loaded. Resolves with `undefined` if `loadGame` returns an error. */
export async function prepareMoveStep(ask: StepActionOf<'move'>): Promise<PreparedMoveStep | undefined> {
  if (preparedStepCache.has(ask)) return preparedStepCache.get(ask);
  const gameResult = await loadGame(ask.system);
  // Check the cache again, because another call may have filled it during the `await`.
  if (gameResult.ok && !preparedStepCache.has(ask)) {
    const play = createStepPlay(gameResult.value, ask);
    const { game, start } = play;
    const config = buildStepBoardConfig(play);
    const fixedLayout = hasTimeline(game)
      ? undefined
      : buildGameLayout(game, [...start, ...getSolutionMoveIndexes(ask)], config.timelineOptions.hides, start.length);
    preparedStepCache.set(ask, { ...play, config, fixedLayout });
  }
  return preparedStepCache.get(ask);
}
