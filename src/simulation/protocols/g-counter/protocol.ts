/**
 * A counter that can only grow. It holds one number for each replica, which only that replica increases. The model
 * leaves out resetting the counter.
 */
import type { StateBasedCrdt } from '#simulation/protocols/kit/families/state-based-crdt.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';

export type GCounterState = readonly number[];
export type GCounterBrokenRule = 'mergeAdds';

/** Shapiro et al. 2011, A comprehensive study, specification 6. A merge takes the larger number for each replica. */
export function gCounter(broken?: GCounterBrokenRule): StateBasedCrdt<GCounterState, 'increment'> {
  return {
    name: 'G-Counter',
    empty: (size) => Array.from({ length: size }, () => 0),
    update: (state, _, self) => state.with(self, (state[self] ?? 0) + 1),
    merge: (one, other) =>
      one.map((count, node) =>
        broken === 'mergeAdds' ? count + (other[node] ?? 0) : Math.max(count, other[node] ?? 0),
      ),
    value: sumCounts,
    updateText: () => 'increment',
    updateSentence: () => 'Add 1',
    parts: (state) => ({
      name: 'increments',
      cells: state.map((count, node) => ({ text: `${count}`, tag: nodeLetter(node) })),
    }),
  };
}

export const sumCounts = (counts: readonly number[]): number => counts.reduce((total, count) => total + count, 0);
