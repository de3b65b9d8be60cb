import type { RefObject } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { observeSize } from '#view/ui/layout/observe-size.ts';

/** Counts how many more rows of messages fit into the empty part of the board's timeline, below its latest event. */
export function useSpareRows(rowRef: RefObject<HTMLElement | null>): number {
  const [count, setCount] = useState(0);
  useLayoutEffect(() => {
    const row = rowRef.current;
    const timeline = row?.closest('[data-board]')?.querySelector('[data-past]');
    const events = timeline?.querySelector('svg');
    if (!row || !timeline || !events) return undefined;
    const measure = (): void => {
      const sparePx = timeline.clientHeight - events.getBoundingClientRect().height;
      setCount(sparePx > 0 ? Math.floor(sparePx / (row.clientHeight - ROW_OVERLAP_PX)) : 0);
    };
    const cleanUps = [observeSize(timeline, measure), observeSize(events, measure)];
    return () => {
      for (const cleanUp of cleanUps) cleanUp();
    };
  }, []);
  return count;
}

/** Only the bottom row has arrows, so the others are this much shorter. It has to match `play-board.module.css`. */
const ROW_OVERLAP_PX = 7;
