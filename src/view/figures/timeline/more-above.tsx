/** Tells the reader what has scrolled out of the top of a timeline. */
import type { RefObject } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { TurningPoint } from './describe-story.ts';
import styles from './timeline.module.css';

interface ScrollMarkersProps {
  readonly markers: RefObject<HTMLElement | null>;
  readonly turningPoints: readonly TurningPoint[];
}

/**
 * Invisible markers at the top of the canvas and at each turning point. This must be the last child of the timeline's
 * scroll container.
 */
export function ScrollMarkers({ markers, turningPoints }: ScrollMarkersProps) {
  return (
    <span class={styles.markers} ref={markers}>
      {getMarkerYs(turningPoints).map((y, index) => (
        <span key={index} style={{ '--y': `${y}` }} />
      ))}
    </span>
  );
}

/**
 * Overlays the top edge of the scroll container while the start of the story is out of view. It only names a turning
 * point that has also scrolled out of view, because the name would otherwise appear above earlier events.
 */
export function MoreAboveHint({ markers, turningPoints }: ScrollMarkersProps) {
  const hiddenYs = useYsAboveView(markers, getMarkerYs(turningPoints));
  const latestHiddenPoint = turningPoints.findLast(({ y }) => hiddenYs.includes(y));
  return (
    hiddenYs.length > 0 && (
      <small class={styles.more} aria-hidden="true">
        ↑ {latestHiddenPoint ? <b>{latestHiddenPoint.label}</b> : 'scroll for earlier moves'}
      </small>
    )
  );
}

const getMarkerYs = (turningPoints: readonly TurningPoint[]): readonly number[] => [
  0,
  ...turningPoints.map(({ y }) => y),
];

/** The huge bottom margin means that only markers above the scroll container count as out of view. */
const ROOT_MARGIN = '4px 4px 100000px';

/** Returns the entries of `markerYs` whose markers have scrolled out of the top of the container. */
function useYsAboveView(markers: ScrollMarkersProps['markers'], markerYs: readonly number[]): readonly number[] {
  const [hiddenYs, setHiddenYs] = useState<readonly number[]>([]);
  useEffect(() => {
    if (!markers.current) return undefined;
    const elements = [...markers.current.children];
    const isAboveByElement = new Map<Element | undefined, boolean>();
    const observer = new IntersectionObserver(
      (entries) => {
        for (const { target, isIntersecting } of entries) isAboveByElement.set(target, !isIntersecting);
        setHiddenYs(markerYs.filter((_, index) => isAboveByElement.get(elements[index])));
      },
      { root: markers.current.parentElement, rootMargin: ROOT_MARGIN },
    );
    for (const element of elements) observer.observe(element);
    return () => observer.disconnect();
  }, [markerYs.join()]);
  return hiddenYs;
}
