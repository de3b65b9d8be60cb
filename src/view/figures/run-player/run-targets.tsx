/** The tap targets and highlights in a run's diagram. */
import type { VNode } from 'preact';
import type { TimelineLayout } from '#view/figures/timeline/lay-out-in-order.ts';
import type { EventArea } from '#view/figures/timeline/timeline-sheet.ts';
import { SPOT_RADIUS } from '#view/figures/timeline/draw-marks.ts';
import type { Spot } from '#view/figures/timeline/run-to-timeline.ts';
import styles from './run-diagram.module.css';

export interface SpotChoice {
  readonly spots: readonly Spot[];
  /** The ID of the chosen spot. */
  readonly chosen: string | null;
  /** The IDs of the correct spots, once the question is answered. */
  readonly right: readonly string[] | undefined;
  readonly onChoose: (id: string) => void;
}

/** Finds the area of the run's event at `index`, which is move `index + 1` in the run's timeline. */
export const findEventArea = ({ areas }: TimelineLayout, index: number): EventArea | undefined =>
  [...areas].find(([{ move }]) => move === index + 1)?.[1];

export function EventHighlight({
  area: { left, right, y, up, down },
  width,
}: {
  readonly area: EventArea;
  readonly width: number;
}): VNode {
  const x = Math.max(0, left - 4);
  return (
    <rect
      class={styles.highlight}
      x={x}
      y={y - up - 2}
      width={Math.min(width, right + 4) - x}
      height={up + down + 4}
      rx={10}
    />
  );
}

interface EventTargetsProps {
  readonly layout: TimelineLayout;
  /** How many events have been played. */
  readonly until: number;
  readonly onSelect: (index: number) => void;
}

/** Draws a tappable rectangle over each event that has been played. The end of an interval doesn't get one. */
export function EventTargets({ layout, until, onSelect }: EventTargetsProps): VNode {
  return (
    <g class={styles.targets}>
      {[...layout.areas].map(
        ([{ move, kind }, { left, right, y, up, down }], key) =>
          move <= until &&
          kind !== 'end' && (
            <rect
              key={key}
              data-event={move - 1}
              x={left}
              y={y - up}
              width={right - left}
              height={up + down}
              onClick={() => onSelect(move - 1)}
            />
          ),
      )}
    </g>
  );
}

/** Draws the numbered spots of a hot-spot question. They stop responding once the question is answered. */
export function SpotTargets({
  layout,
  spots,
  chosen: chosenId,
  right: correctIds,
  onChoose,
}: SpotChoice & { readonly layout: TimelineLayout }): VNode {
  const getAppearance = (id: string): string | undefined => {
    if (correctIds?.includes(id)) return 'right';
    if (id !== chosenId) return undefined;
    return correctIds ? 'wrong' : 'chosen';
  };
  return (
    <g>
      {spots.map(({ id }, index) => {
        const area = [...layout.areas].find(([{ kind, label }]) => kind === 'spot' && label === id)?.[1] as EventArea;
        return (
          <g
            key={id}
            class={styles.spot}
            data-spot={id}
            data-look={getAppearance(id)}
            transform={`translate(${area.left + SPOT_RADIUS} ${area.y})`}
            onClick={() => !correctIds && onChoose(id)}
          >
            <rect x={-14} y={-20} width={60} height={40} />
            <circle r={SPOT_RADIUS} />
            <text>{index + 1}</text>
          </g>
        );
      })}
    </g>
  );
}
