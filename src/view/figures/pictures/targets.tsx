/**
 * Outlines the parts of a picture that can be tapped or have changed. The outline's style shows the target's status.
 */
import type { PointTarget } from '#content/lessons/step.ts';
import type { PartArea } from './canvas.ts';
import styles from './targets.module.css';

/** The SVG path for the symbol in a target's badge: a dot, a tick or a cross. */
const BADGE_PATHS = {
  marked: 'M0 0h.01',
  right: 'M-3 0l2 2.5 4-5',
  wrong: 'M-2.5-2.5l5 5m0-5l-5 5',
};

/**
 * `open` can be selected, and `marked` is selected. `right` and `wrong` are verdicts, and `unchosen` is any other
 * target once the question is closed. `changed` only outlines a part that has changed.
 */
export type TargetAppearance = keyof typeof BADGE_PATHS | 'open' | 'unchosen' | 'changed';

export interface TargetView extends PointTarget {
  readonly look: TargetAppearance;
  /** Whether the target is selected in a multiple-select question. It's `undefined` in any other question. */
  readonly isPressed: boolean | undefined;
  /** `undefined` if the target can't be tapped, for example because the step has been answered. */
  readonly onTap: (() => void) | undefined;
}

/** A part that's only outlined as changed doesn't need a tap target's space, which would make the text smaller. */
export const needsTapSpace = ({ look }: TargetView): boolean => look !== 'changed';

interface CanvasTargetProps {
  readonly target: TargetView;
  readonly area: PartArea | undefined;
  /** The minimum size of a tap target, in canvas units. */
  readonly minTapSize: number;
}

/** A target in an SVG picture: an outline, a badge, and a button that's at least `minTapSize` in each direction. */
export function CanvasTarget({ target, area, minTapSize }: CanvasTargetProps) {
  if (!area) return null;
  const { label, look, onTap } = target;
  const { at, size } = look === 'changed' ? (area.withLabel ?? area) : area;
  const [x, y] = at;
  const [width, height] = size;
  // Use a rectangle, because a round outline would look like a server and would cut through arrowheads.
  if (look === 'changed') {
    return (
      <g class={styles.target} data-look={look} aria-hidden="true">
        <rect x={x - width / 2 - 2} y={y - height / 2} width={width + 4} height={height} rx={4} />
      </g>
    );
  }
  const tapWidth = Math.max(minTapSize, width);
  const tapHeight = Math.max(minTapSize, height);
  return (
    <g class={styles.target} data-look={look} data-labelled={label !== undefined} transform={`translate(${x} ${y})`}>
      <g aria-hidden="true">
        <rect x={-width / 2} y={-height / 2} width={width} height={height} rx={Math.min(height / 2, 23)} />
        {label && <text>{label}</text>}
        <g transform={`translate(${width / 2 - 4} ${3 - height / 2})`}>
          <Badge look={look} />
        </g>
      </g>
      {onTap && area.note && <path class={styles.note} d={buildRectanglePath(area.note, at)} onClick={onTap} />}
      {onTap && (
        <foreignObject x={-tapWidth / 2} y={-tapHeight / 2} width={tapWidth} height={tapHeight}>
          <TargetButton target={target} />
        </foreignObject>
      )}
    </g>
  );
}

/** Returns an area's outline as an SVG path, relative to the given origin. */
const buildRectanglePath = (
  { at: [x, y], size: [width, height] }: PartArea,
  [originX, originY]: PartArea['at'],
): string => `M${x - originX - width / 2} ${y - originY - height / 2}h${width}v${height}h${-width}z`;

/** A target that covers the table cell that contains it, or the whole row if `coversRow` is set. */
export function CellTarget({
  target,
  coversRow,
}: {
  readonly target: TargetView | undefined;
  readonly coversRow?: true;
}) {
  if (!target) return null;
  return (
    <span class={`${styles.target} ${styles.inCell}`} data-look={target.look} data-of-row={coversRow}>
      <svg viewBox="-7 -7 14 14" aria-hidden="true">
        <Badge look={target.look} />
      </svg>
      {target.onTap && <TargetButton target={target} />}
    </span>
  );
}

function TargetButton({ target: { id, name, look, isPressed, onTap } }: { readonly target: TargetView }) {
  const label = look === 'wrong' && isPressed === undefined ? `Wrong: ${name}` : name;
  return <button type="button" value={id} aria-label={label} aria-pressed={isPressed} onClick={onTap} />;
}

function Badge({ look }: { readonly look: TargetAppearance }) {
  if (look === 'open' || look === 'unchosen' || look === 'changed') return null;
  return (
    <g class={styles.badge}>
      <circle r={7} />
      <path d={BADGE_PATHS[look]} />
    </g>
  );
}
