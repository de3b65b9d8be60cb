import type { VNode } from 'preact';
import type { PictureSpace } from '#view/figures/pictures/use-picture-space.ts';
import { Crown } from '#view/ui/drawing/shapes.tsx';
import type { Story } from './story.ts';
import styles from './timeline.module.css';

/** The names stand outside the canvas, so that they stay visible while it scrolls. */
export function LaneNames({ story }: { readonly story: Story }): VNode {
  const { lanes, names, crowned, timeAxis } = story;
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
      {zoneBrackets(story)}
    </div>
  );
}

/** Neighbours in the same zone share a bracket. */
function zoneBrackets({ lanes, zones = [] }: Story): readonly VNode[] {
  const byLane = [...lanes.map((node) => zones[node]), undefined];
  return byLane.flatMap((zone, first) => {
    if (zone === undefined || zone === byLane[first - 1]) return [];
    const end = byLane.findIndex((other, lane) => lane > first && other !== zone);
    return (
      <small key={first} style={{ gridColumn: `${first + 1} / ${end + 1}` }}>
        {zone}
      </small>
    );
  });
}

/** Letters are 11 units high, so this makes them 12 px on a phone. */
const UNIT_PX = 1.1;
const NARROWEST = 240;
const WIDEST = 400;
const LEAST_LANE = 38;
const NARROW_LANE = 54;
const ROOMY_LANE = 79;
/** Many lanes get by with so many units together, because their letters would otherwise be too small. */
const MANY_LANES = 276;

export const areLanesCrowded = ({ lanes }: Story, width: number): boolean => width / lanes.length < ROOMY_LANE;

/** In units. A narrower canvas is scaled up more, so the words grow with the reader's text as far as the lanes allow. */
export const computeTimelineWidth = ({ widthPx, scale }: PictureSpace, lanes: number): number =>
  Math.floor(
    Math.max(
      NARROWEST,
      lanes * LEAST_LANE,
      Math.min(MANY_LANES, lanes * NARROW_LANE),
      Math.min(WIDEST, widthPx / scale / UNIT_PX),
    ),
  );
