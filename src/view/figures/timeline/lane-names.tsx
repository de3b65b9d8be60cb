import type { VNode } from 'preact';
import type { PictureSpace } from '#view/figures/pictures/use-picture-space.ts';
import { Crown } from '#view/ui/drawing/shapes.tsx';
import type { TimelineData } from './events.ts';
import styles from './timeline.module.css';

/**
 * The lanes' headings. They're outside the canvas, so that they stay visible while it scrolls. With more than five
 * lanes, a name that has a word of eight or more characters gets `data-long`, which shrinks it.
 */
export function LaneNames({ timeline }: { readonly timeline: TimelineData }): VNode {
  const { lanes, names, crowned, timeAxis } = timeline;
  return (
    <div class={styles.names} aria-hidden="true" data-axis={timeAxis && ''} data-crowns={crowned && ''}>
      {lanes.map((node) => (
        <b key={node} data-long={lanes.length > 5 && /\S{8}/.test(names[node] ?? '')}>
          {names[node]}
          {crowned?.[node] && (
            <svg viewBox="-10 -8 20 14">
              <Crown at={[0, 0]} />
            </svg>
          )}
        </b>
      ))}
      {renderZoneBrackets(timeline)}
    </div>
  );
}

/** Draws one bracket below each run of adjacent lanes that are in the same zone. */
function renderZoneBrackets({ lanes, zones = [] }: TimelineData): readonly VNode[] {
  // The extra `undefined` ends the last zone.
  const zoneByLane = [...lanes.map((node) => zones[node]), undefined];
  return zoneByLane.flatMap((zone, startLane) => {
    if (zone === undefined || zone === zoneByLane[startLane - 1]) return [];
    const endLane = zoneByLane.findIndex((laneZone, lane) => lane > startLane && laneZone !== zone);
    return (
      <small key={startLane} style={{ gridColumn: `${startLane + 1} / ${endLane + 1}` }}>
        {zone}
      </small>
    );
  });
}

/** Text is 11 canvas units high, so this scale makes it 12 px on a phone. The widths below are in canvas units. */
const PX_PER_UNIT = 1.1;
const MIN_CANVAS_WIDTH = 240;
const MAX_CANVAS_WIDTH = 400;
const MIN_LANE_WIDTH = 38;
const PREFERRED_MIN_LANE_WIDTH = 54;
const UNCROWDED_LANE_WIDTH = 79;
/** Caps the total of the lanes' preferred minimum widths, because a wider canvas would make the text too small. */
const MAX_PREFERRED_MIN_WIDTH = 276;

export const areLanesCrowded = ({ lanes }: TimelineData, width: number): boolean =>
  width / lanes.length < UNCROWDED_LANE_WIDTH;

/**
 * Returns the canvas width in units. A narrower canvas is scaled up more, so the labels follow the reader's text size
 * as far as the lanes allow.
 */
export const computeTimelineWidth = ({ widthPx, scale }: PictureSpace, laneCount: number): number =>
  Math.floor(
    Math.max(
      MIN_CANVAS_WIDTH,
      laneCount * MIN_LANE_WIDTH,
      Math.min(MAX_PREFERRED_MIN_WIDTH, laneCount * PREFERRED_MIN_LANE_WIDTH),
      Math.min(MAX_CANVAS_WIDTH, widthPx / scale / PX_PER_UNIT),
    ),
  );
