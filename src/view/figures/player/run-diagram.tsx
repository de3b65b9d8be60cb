/** Draws a `Run` on the timeline. It doesn't know where the run comes from, and loads neither the simulator nor a board. */
import type { RefObject, VNode } from 'preact';
import { useEffect, useMemo, useRef } from 'preact/hooks';
import { formatList } from '#base/format-list.ts';
import type { Run } from '#content/figures/figure.ts';
import scene from '#view/figures/pictures/scene.module.css';
import { DEFAULT_PICTURE_SPACE, usePictureSpace } from '#view/figures/pictures/use-picture-space.ts';
import { computeTimelineWidth, areLanesCrowded, LaneNames } from '#view/figures/timeline/lane-names.tsx';
import { createPlaybackLayout } from '#view/figures/timeline/playback.ts';
import { StoryCanvas } from '#view/figures/timeline/story-canvas.tsx';
import { runToStory } from '#view/figures/timeline/run-to-story.ts';
import { classNames } from '#view/ui/styles/class-names.ts';
import styles from './run-diagram.module.css';
import { findEventArea, EventTargets, EventHighlight, SpotTargets, type SpotChoice } from './run-targets.tsx';
import { useOverflow } from './use-overflow.ts';

interface RunDiagramProps {
  readonly run: Run;
  readonly title: string;
  /** How many events have been played. The diagram leaves room for the rest, unless `isOpen` is set. */
  readonly until?: number;
  /** Whether the learner has yet to predict what happens next. */
  readonly isOpen?: boolean;
  /** The index of the event to highlight and keep in view. */
  readonly selected?: number | null;
  /** Called when an event is tapped. A list must offer the same, because not everybody can tap. */
  readonly onSelect?: ((index: number) => void) | undefined;
  readonly choice?: SpotChoice;
  /** In running text, the diagram has its full height and keeps its prerendered layout, so that nothing below it moves. */
  readonly isInText?: boolean | undefined;
}

export function RunDiagram(props: RunDiagramProps): VNode {
  const { run, title, until = run.events.length, isOpen = false, selected = null, onSelect, choice, isInText } = props;
  const frame = useRef<HTMLDivElement>(null);
  const measured = usePictureSpace(frame, 'run');
  const room =
    isInText && measured.widthPx / measured.scale >= DEFAULT_PICTURE_SPACE.widthPx ? DEFAULT_PICTURE_SPACE : measured;
  const width = computeTimelineWidth(room, run.nodes.length + (run.timeAxis ? 1 : 0));
  const known = isOpen ? until : run.events.length;
  const story = useMemo(() => runToStory(run, known, choice?.spots), [run, known, choice?.spots]);
  const layoutAt = useMemo(() => createPlaybackLayout(story, width), [story, width]);
  const layout = useMemo(() => layoutAt(until), [layoutAt, until]);
  const height = Math.max(layout.height, layoutAt(known).height) + 4;
  const area = selected === null ? undefined : findEventArea(layout, selected);
  const scrolls = useOverflow(frame, [room, height]);
  const unitPx = room.widthPx / width;
  // Playback follows the end of what is drawn, and a tap follows its event.
  const followed = selected === until - 1 || until === 0 ? layout.height : area && area.y + area.down;
  useKeptInView(frame, followed && followed * unitPx);
  useNamesInWindow(isInText ? null : frame);
  return (
    <div
      class={classNames(scene.picture, styles.frame, isInText && styles.inText)}
      ref={frame}
      data-run
      data-crowded={areLanesCrowded(story, width)}
      // A prerendered page may not have a `style` attribute.
      style={room.isMeasured ? { '--unit': `${unitPx}px` } : undefined}
      {...(scrolls && { tabIndex: 0, role: 'group', 'aria-label': 'Diagram' })}
    >
      <LaneNames story={story} />
      <StoryCanvas
        layout={{ ...layout, height, scene: { ...layout.scene, meaning: runSummary(run, until, title) } }}
        background={
          <>
            {area && <EventHighlight area={area} width={width} />}
            <path class={styles.lanes} d={layout.laneXs.map((x) => `M${x} 0V${height - 4}`).join('')} />
          </>
        }
      >
        {onSelect && <EventTargets {...{ layout, until, onSelect }} />}
        {choice && <SpotTargets {...choice} layout={layout} />}
      </StoryCanvas>
      {isOpen && (
        <p class={styles.open} aria-hidden="true">
          your prediction
        </p>
      )}
    </div>
  );
}

function runSummary({ nodes, events }: Run, until: number, title: string): string {
  const shown = until >= events.length ? `all ${events.length}` : `${until} of ${events.length}`;
  return `${title}. Timeline of ${formatList(nodes.map(({ name }) => name))}, time running down, ${shown} steps shown.`;
}

/** Room for the names above the canvas, and for the event that ends at the height to be shown. */
const MARGIN_PX = 72;

/** Scrolls a long diagram within its frame. The page stays where it is. */
function useKeptInView(frame: RefObject<HTMLElement | null>, heightPx: number | undefined): void {
  useEffect(() => {
    const element = frame.current;
    if (!element || heightPx === undefined) return;
    element.scrollTop = Math.max(
      heightPx + MARGIN_PX - element.clientHeight,
      Math.min(element.scrollTop, heightPx - MARGIN_PX),
    );
  }, [heightPx]);
}

/** The names stick to the frame, so they have to move down by as much of the frame as has left the window. */
function useNamesInWindow(frame: RefObject<HTMLElement | null> | null): void {
  useEffect(() => {
    if (!frame) return undefined;
    const follow = (): void => {
      const names = frame.current?.firstElementChild as HTMLElement | undefined;
      names?.style.setProperty('top', `${Math.max(0, -(frame.current?.getBoundingClientRect().top ?? 0))}px`);
    };
    addEventListener('scroll', follow, true);
    return () => removeEventListener('scroll', follow, true);
  }, []);
}
