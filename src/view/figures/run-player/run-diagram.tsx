/**
 * Draws a `Run` as a timeline. It doesn't depend on where the run came from, and doesn't import the simulator or the
 * board.
 */
import type { RefObject, VNode } from 'preact';
import { useEffect, useMemo, useRef } from 'preact/hooks';
import { formatList } from '#base/format-list.ts';
import type { Run } from '#content/figures/figure.ts';
import pictureStyles from '#view/figures/pictures/picture.module.css';
import { DEFAULT_PICTURE_SPACE, usePictureSpace } from '#view/figures/pictures/use-picture-space.ts';
import { computeTimelineWidth, areLanesCrowded, LaneNames } from '#view/figures/timeline/lane-names.tsx';
import { createPlaybackLayout } from '#view/figures/timeline/playback.ts';
import { TimelineCanvas } from '#view/figures/timeline/timeline-canvas.tsx';
import { runToTimeline } from '#view/figures/timeline/run-to-timeline.ts';
import { classNames } from '#view/ui/styles/class-names.ts';
import styles from './run-diagram.module.css';
import { findEventArea, EventTargets, EventHighlight, SpotTargets, type SpotChoice } from './run-targets.tsx';
import { useOverflow } from './use-overflow.ts';

interface RunDiagramProps {
  readonly run: Run;
  readonly title: string;
  /** How many events have been played. The diagram leaves room for the rest, unless `isAwaitingPrediction` is set. */
  readonly until?: number;
  /** Whether the learner has yet to predict what happens next. */
  readonly isAwaitingPrediction?: boolean;
  /** The index of the event to highlight and keep in view. */
  readonly selected?: number | null;
  /** Called when an event is tapped. The caller must offer the same choice in a list, because not everyone can tap. */
  readonly onSelect?: ((index: number) => void) | undefined;
  /** The numbered spots to choose from in a hot-spot question. */
  readonly choice?: SpotChoice;
  /** In body text, the diagram is shown at full height and keeps its prerendered layout, so nothing below it moves. */
  readonly isInText?: boolean | undefined;
}

export function RunDiagram(props: RunDiagramProps): VNode {
  const {
    run,
    title,
    until = run.events.length,
    isAwaitingPrediction = false,
    selected = null,
    onSelect,
    choice,
    isInText,
  } = props;
  const frameRef = useRef<HTMLDivElement>(null);
  const measuredSpace = usePictureSpace(frameRef, 'run');
  // In body text, keep the prerendered layout unless the space is too narrow for it.
  const space =
    isInText && measuredSpace.widthPx / measuredSpace.scale >= DEFAULT_PICTURE_SPACE.widthPx
      ? DEFAULT_PICTURE_SPACE
      : measuredSpace;
  // The width is in canvas units. A time axis counts as one more lane.
  const canvasWidth = computeTimelineWidth(space, run.nodes.length + (run.timeAxis ? 1 : 0));
  // While a prediction is open, leave later events out altogether, so that the layout can't hint at them.
  const revealedEventCount = isAwaitingPrediction ? until : run.events.length;
  const timeline = useMemo(
    () => runToTimeline(run, revealedEventCount, choice?.spots),
    [run, revealedEventCount, choice?.spots],
  );
  const layOutUntil = useMemo(() => createPlaybackLayout(timeline, canvasWidth), [timeline, canvasWidth]);
  const layout = useMemo(() => layOutUntil(until), [layOutUntil, until]);
  const height = Math.max(layout.height, layOutUntil(revealedEventCount).height) + 4;
  const selectedArea = selected === null ? undefined : findEventArea(layout, selected);
  const isScrollable = useOverflow(frameRef, [space, height]);
  const unitPx = space.widthPx / canvasWidth;
  // If the latest event is selected (as during playback) or nothing has been played, keep the end of the drawing in
  // view. Otherwise, keep the selected event in view, if there is one.
  const scrollTargetY =
    selected === until - 1 || until === 0 ? layout.height : selectedArea && selectedArea.y + selectedArea.down;
  useScrollToOffset(frameRef, scrollTargetY && scrollTargetY * unitPx);
  useStickyLaneNames(isInText ? null : frameRef);
  return (
    <div
      class={classNames(pictureStyles.picture, styles.frame, isInText && styles.inText)}
      ref={frameRef}
      data-run
      data-crowded={areLanesCrowded(timeline, canvasWidth)}
      // A prerendered page can't have `style` attributes.
      style={space.isMeasured ? { '--unit': `${unitPx}px` } : undefined}
      {...(isScrollable && { tabIndex: 0, role: 'group', 'aria-label': 'Diagram' })}
    >
      <LaneNames timeline={timeline} />
      <TimelineCanvas
        layout={{ ...layout, height, pixels: { ...layout.pixels, meaning: describeRun(run, until, title) } }}
        background={
          <>
            {selectedArea && <EventHighlight area={selectedArea} width={canvasWidth} />}
            <path class={styles.lanes} d={layout.laneXs.map((x) => `M${x} 0V${height - 4}`).join('')} />
          </>
        }
      >
        {onSelect && <EventTargets {...{ layout, until, onSelect }} />}
        {choice && <SpotTargets {...choice} layout={layout} />}
      </TimelineCanvas>
      {isAwaitingPrediction && (
        <p class={styles.open} aria-hidden="true">
          your prediction
        </p>
      )}
    </div>
  );
}

function describeRun({ nodes, events }: Run, until: number, title: string): string {
  const countText = until >= events.length ? `all ${events.length}` : `${until} of ${events.length}`;
  return `${title}. Timeline of ${formatList(nodes.map(({ name }) => name))}, time running down, ${countText} steps shown.`;
}

/** Leaves room for the lane names above the canvas, and for the event that ends at the target offset. */
const SCROLL_MARGIN_PX = 72;

/** Scrolls a long diagram within its frame until `offsetPx` is visible, without scrolling the page. */
function useScrollToOffset(frameRef: RefObject<HTMLElement | null>, offsetPx: number | undefined): void {
  useEffect(() => {
    const element = frameRef.current;
    if (!element || offsetPx === undefined) return;
    element.scrollTop = Math.max(
      offsetPx + SCROLL_MARGIN_PX - element.clientHeight,
      Math.min(element.scrollTop, offsetPx - SCROLL_MARGIN_PX),
    );
  }, [offsetPx]);
}

/**
 * The lane names stick to the top of the frame, so this moves them down by however much of the frame has scrolled out
 * of the viewport.
 */
function useStickyLaneNames(frameRef: RefObject<HTMLElement | null> | null): void {
  useEffect(() => {
    if (!frameRef) return undefined;
    const updatePosition = (): void => {
      const laneNames = frameRef.current?.firstElementChild as HTMLElement | undefined;
      laneNames?.style.setProperty('top', `${Math.max(0, -(frameRef.current?.getBoundingClientRect().top ?? 0))}px`);
    };
    addEventListener('scroll', updatePosition, true);
    return () => removeEventListener('scroll', updatePosition, true);
  }, []);
}
