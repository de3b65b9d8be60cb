/** Tells the reader what has scrolled out of the top of a timeline. */
import type { RefObject } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { TurningPoint } from './describe-story.ts';
import styles from './timeline.module.css';

interface MarkerProps {
  readonly markers: RefObject<HTMLElement | null>;
  readonly turningPoints: readonly TurningPoint[];
}

/** Invisible markers for the top of the canvas and for each turning point. They must be the last child of the past. */
export function ScrollMarkers({ markers, turningPoints }: MarkerProps) {
  return (
    <span class={styles.markers} ref={markers}>
      {markerHeights(turningPoints).map((y, index) => (
        <span key={index} style={{ '--y': `${y}` }} />
      ))}
    </span>
  );
}

/**
 * Covers the top edge of the past while its beginning is out of view. It only names a turning point that has scrolled
 * away too, because it would otherwise stand above events that came before it.
 */
export function MoreAboveHint({ markers, turningPoints }: MarkerProps) {
  const scrolledAway = useScrolledAway(markers, markerHeights(turningPoints));
  const latest = turningPoints.findLast(({ y }) => scrolledAway.includes(y));
  return (
    scrolledAway.length > 0 && (
      <small class={styles.more} aria-hidden="true">
        ↑ {latest ? <b>{latest.words}</b> : 'scroll for earlier moves'}
      </small>
    )
  );
}

const markerHeights = (turningPoints: readonly TurningPoint[]): readonly number[] => [
  0,
  ...turningPoints.map(({ y }) => y),
];

/** The margin reaches far below the past, so that only a marker above it counts as out of view. */
const ROOT_MARGIN = '4px 4px 100000px';

/** Those of the `heights` whose markers are above the visible part of the past. */
function useScrolledAway(markers: MarkerProps['markers'], heights: readonly number[]): readonly number[] {
  const [scrolledAway, setScrolledAway] = useState<readonly number[]>([]);
  useEffect(() => {
    if (!markers.current) return undefined;
    const elements = [...markers.current.children];
    const isAbove = new Map<Element | undefined, boolean>();
    const observer = new IntersectionObserver(
      (entries) => {
        for (const { target, isIntersecting } of entries) isAbove.set(target, !isIntersecting);
        setScrolledAway(heights.filter((_, index) => isAbove.get(elements[index])));
      },
      { root: markers.current.parentElement, rootMargin: ROOT_MARGIN },
    );
    for (const element of elements) observer.observe(element);
    return () => observer.disconnect();
  }, [heights.join()]);
  return scrolledAway;
}
