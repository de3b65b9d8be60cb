import type { VNode } from 'preact';
import type { BoardState } from '#simulation/simulator/board.ts';
import type { NodeSeat } from './board-layout.ts';
import styles from './board.module.css';

/** Returns each node's timeout in ticks, or `undefined` unless every node's only fact has a value such as "5 ticks". */
export function getNodeTickCounts({ nodes }: BoardState): readonly number[] | undefined {
  const values = nodes.map(({ summary: { facts = [] } }) => facts.map(({ value }) => value).join());
  return values.every((value) => /^\d+ ticks$/.test(value)) ? values.map((value) => parseInt(value, 10)) : undefined;
}

interface TickBarsProps {
  readonly ticks: readonly number[];
  /** Where each node is on the stage, indexed like `ticks`. */
  readonly seats: readonly NodeSeat[];
}

/** Each bar has at least this many segments. */
const MIN_SEGMENTS = 6;

/** Draws each node's timeout as a bar above the node, so that the timeouts can be compared at a glance. */
export const TickBars = ({ ticks, seats }: TickBarsProps): VNode => (
  <div aria-hidden="true">
    {ticks.map((count, nodeIndex) => (
      <div key={nodeIndex} class={styles.ticks} style={{ left: `${seats[nodeIndex]?.place.at[0]}px` }}>
        {Array.from({ length: Math.max(MIN_SEGMENTS, ...ticks) }, (_, tick) => (
          <span key={tick} data-filled={tick < count}>
            {tick + 1}
          </span>
        ))}
      </div>
    ))}
  </div>
);
