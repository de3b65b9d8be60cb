/**
 * A counter that supports increments and decrements, built from two grow-only counters. It converges, but nothing stops
 * it from going below zero.
 */
import { gCounter, type GCounterState, sumCounts } from '#simulation/protocols/g-counter/protocol.ts';
import type { StateBasedCrdt } from '#simulation/protocols/kit/families/state-based-crdt.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';

export interface PnCounterState {
  /** Each node's number of increments. */
  readonly up: GCounterState;
  /** Each node's number of decrements. */
  readonly down: GCounterState;
}
export type PnCounterUpdate = 'increment' | 'decrement';
export type PnCounterBrokenRule = 'oneNumberGoesBothWays';

/** Shapiro et al. 2011, A comprehensive study of CRDTs, specification 7. */
export function pnCounter(broken?: PnCounterBrokenRule): StateBasedCrdt<PnCounterState, PnCounterUpdate> {
  const { empty, update, merge } = gCounter();
  return {
    name: 'PN-Counter',
    empty: (size) => ({ up: empty(size), down: empty(size) }),
    update: ({ up, down }, operation, self) => {
      if (operation === 'increment') return { up: update(up, operation, self), down };
      // Merging keeps the larger count, so the next merge can undo a decrement that works by lowering `up`.
      if (broken === 'oneNumberGoesBothWays') return { up: up.with(self, (up[self] ?? 0) - 1), down };
      return { up, down: update(down, 'increment', self) };
    },
    merge: (a, b) => ({ up: merge(a.up, b.up), down: merge(a.down, b.down) }),
    value: ({ up, down }) => sumCounts(up) - sumCounts(down),
    updateText: (operation) => operation,
    updateSentence: (operation) => (operation === 'increment' ? 'Add 1' : 'Subtract 1'),
    toCellRow: ({ up, down }) => ({
      name: 'ups and downs',
      cells: up.map((count, node) => ({ text: `↑${count} ↓${down[node]}`, tag: nodeLetter(node) })),
    }),
  };
}
