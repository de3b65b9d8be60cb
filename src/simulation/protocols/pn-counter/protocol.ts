/**
 * A counter that goes up and down, made of two counters that only grow. It converges, but nothing stops it from going
 * below zero.
 */
import { gCounter, type GCounterState, sumCounts } from '#simulation/protocols/g-counter/protocol.ts';
import type { StateBasedCrdt } from '#simulation/protocols/kit/families/state-based-crdt.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';

export interface PnCounterState {
  readonly up: GCounterState;
  readonly down: GCounterState;
}
export type PnCounterUpdate = 'increment' | 'decrement';
export type PnCounterBrokenRule = 'oneNumberGoesBothWays';

/** Shapiro et al. 2011, A comprehensive study, specification 7. */
export function pnCounter(broken?: PnCounterBrokenRule): StateBasedCrdt<PnCounterState, PnCounterUpdate> {
  const { empty, update, merge } = gCounter();
  return {
    name: 'PN-Counter',
    empty: (size) => ({ up: empty(size), down: empty(size) }),
    update: ({ up, down }, by, self) => {
      if (by === 'increment') return { up: update(up, by, self), down };
      // The merge keeps the larger number, so a decrement on the same number would be undone by the next merge.
      if (broken === 'oneNumberGoesBothWays') return { up: up.with(self, (up[self] ?? 0) - 1), down };
      return { up, down: update(down, 'increment', self) };
    },
    merge: (one, other) => ({ up: merge(one.up, other.up), down: merge(one.down, other.down) }),
    value: ({ up, down }) => sumCounts(up) - sumCounts(down),
    updateText: (by) => by,
    updateSentence: (by) => (by === 'increment' ? 'Add 1' : 'Subtract 1'),
    parts: ({ up, down }) => ({
      name: 'ups and downs',
      cells: up.map((count, node) => ({ text: `↑${count} ↓${down[node]}`, tag: nodeLetter(node) })),
    }),
  };
}
