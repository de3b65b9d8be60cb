/**
 * A grow-only counter. It holds one count per replica, and each replica only increments its own. The model leaves out
 * resetting the counter.
 */
import type { StateBasedCrdt } from '#simulation/protocols/kit/families/state-based-crdt.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';

export type GCounterState = readonly number[];
export type GCounterBrokenRule = 'mergeAdds';

/** Shapiro et al. 2011, A comprehensive study, specification 6. A merge takes the higher count for each replica. */
export function gCounter(broken?: GCounterBrokenRule): StateBasedCrdt<GCounterState, 'increment'> {
  return {
    name: 'G-Counter',
    empty: (size) => Array.from({ length: size }, () => 0),
    update: (state, _, self) => state.with(self, (state[self] ?? 0) + 1),
    merge: (a, b) =>
      a.map((count, node) => (broken === 'mergeAdds' ? count + (b[node] ?? 0) : Math.max(count, b[node] ?? 0))),
    value: sumCounts,
    updateText: () => 'increment',
    updateSentence: () => 'Add 1',
    toCellRow: (state) => ({
      name: 'increments',
      cells: state.map((count, node) => ({ text: `${count}`, tag: nodeLetter(node) })),
    }),
  };
}

export const sumCounts = (counts: readonly number[]): number => counts.reduce((total, count) => total + count, 0);
