import { useLayoutEffect } from 'preact/hooks';
import type { LabMoment } from '#simulation/lab/moment.ts';
import type { LabModel } from './lab-model.ts';

/** The simulation’s share of a frame. The rest is for drawing and for the finger. */
const SHARE_MS = 4;

/** The moment that is looked at, for a component that is drawn anew in every frame. */
export function useAnimatedMoment(model: LabModel): LabMoment | null {
  const at = model.time.value;
  // A move that is made by hand takes no time, so the time alone does not tell that something has changed.
  const moment = model.progress.value && model.moment();
  return moment && { ...moment, at };
}

/** Lets time pass in every frame while the run plays. */
export function usePlaybackLoop(model: LabModel): void {
  const isPlaying = model.isPlaying.value;
  useLayoutEffect(() => {
    if (!isPlaying) return;
    let before = performance.now();
    const next = (now: number): void => {
      const start = performance.now();
      model.frame(now - before, () => performance.now() - start > SHARE_MS);
      before = now;
      frame = requestAnimationFrame(next);
    };
    let frame = requestAnimationFrame(next);
    return () => cancelAnimationFrame(frame);
  }, [isPlaying]);
}
