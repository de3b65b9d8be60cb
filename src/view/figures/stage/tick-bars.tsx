import type { VNode } from 'preact';
import type { BoardState } from '#simulation/simulator/board.ts';
import type { NodeSeat } from './board-layout.ts';
import styles from './board.module.css';

/** By node, if a number of ticks is all there is to know about each. */
export function getNodeTickCounts({ nodes }: BoardState): readonly number[] | undefined {
  const values = nodes.map(({ summary: { facts = [] } }) => facts.map(({ value }) => value).join());
  return values.every((value) => /^\d+ ticks$/.test(value)) ? values.map((value) => parseInt(value, 10)) : undefined;
}

interface TickBarsProps {
  readonly ticks: readonly number[];
  readonly seats: readonly NodeSeat[];
}

const SHORTEST_SCALE = 6;

/** Draws each node's timeout as a bar above it, so that they can be compared at a glance. */
export const TickBars = ({ ticks, seats }: TickBarsProps): VNode => (
  <div aria-hidden="true">
    {ticks.map((count, self) => (
      <div key={self} class={styles.ticks} style={{ left: `${seats[self]?.place.at[0]}px` }}>
        {Array.from({ length: Math.max(SHORTEST_SCALE, ...ticks) }, (_, tick) => (
          <span key={tick} data-filled={tick < count}>
            {tick + 1}
          </span>
        ))}
      </div>
    ))}
  </div>
);
