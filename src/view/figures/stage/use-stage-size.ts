import { useLayoutEffect, useState } from 'preact/hooks';
import { observeSize } from '#view/ui/layout/observe-size.ts';
import type { StageSize } from './stage-geometry.ts';

/** What a phone would measure. It is replaced before anything is painted. */
const GUESSED: StageSize = { width: 324, height: 240 };

/** The size of the element that holds a stage. */
export function useStageSize(frame: { readonly current: HTMLElement | null }): StageSize {
  const [room, setRoom] = useState(GUESSED);
  const measure = ({ clientWidth: width, clientHeight: height }: Element): void => {
    if (width > 0) setRoom((known) => (known.width === width && known.height === height ? known : { width, height }));
  };
  useLayoutEffect(() => observeSize(frame.current, measure), []);
  return room;
}
