import { useLayoutEffect } from 'preact/hooks';
import type { LabMoment } from '#optional/lab/rules/moment.ts';
import type { LabModel } from './lab-model.ts';

/** The simulation's time budget per frame. The rest of the frame is for rendering and input. */
const FRAME_BUDGET_MS = 4;

/** Returns the moment being viewed, and re-renders the component on every frame of playback. */
export function useAnimatedMoment(model: LabModel): LabMoment | null {
  const time = model.time.value;
  // A manual move takes no virtual time, so read `progress` as well to re-render after one.
  const moment = model.progress.value && model.getMoment();
  return moment && { ...moment, at: time };
}

/** Advances the simulation on every animation frame while the run is playing. */
export function usePlaybackLoop(model: LabModel): void {
  const isPlaying = model.isPlaying.value;
  useLayoutEffect(() => {
    if (!isPlaying) return;
    let previousFrameMs = performance.now();
    const onFrame = (nowMs: number): void => {
      const startMs = performance.now();
      model.frame(nowMs - previousFrameMs, () => performance.now() - startMs > FRAME_BUDGET_MS);
      previousFrameMs = nowMs;
      frameId = requestAnimationFrame(onFrame);
    };
    let frameId = requestAnimationFrame(onFrame);
    return () => cancelAnimationFrame(frameId);
  }, [isPlaying]);
}
