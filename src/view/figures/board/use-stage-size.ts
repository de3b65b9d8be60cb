import { useLayoutEffect, useState } from 'preact/hooks';
import { observeSize } from '#view/ui/layout/observe-size.ts';
import type { StageSize } from './stage-geometry.ts';

/** A typical size on a phone. The measured size replaces it before the first paint. */
const INITIAL_SIZE: StageSize = { width: 324, height: 240 };

/** Tracks the size of the element that contains a stage. */
export function useStageSize(container: { readonly current: HTMLElement | null }): StageSize {
  const [size, setSize] = useState(INITIAL_SIZE);
  const measure = ({ clientWidth: width, clientHeight: height }: Element): void => {
    if (width > 0) {
      setSize((previous) => (previous.width === width && previous.height === height ? previous : { width, height }));
    }
  };
  useLayoutEffect(() => observeSize(container.current, measure), []);
  return size;
}
