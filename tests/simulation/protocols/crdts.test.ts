import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { gCounterEntry } from '#simulation/protocols/g-counter/entry.ts';
import { gCounter } from '#simulation/protocols/g-counter/protocol.ts';
import { operationCounterEntry } from '#simulation/protocols/operation-counter/entry.ts';
import { orSetEntry } from '#simulation/protocols/or-set/entry.ts';
import { orSet } from '#simulation/protocols/or-set/protocol.ts';
import { pnCounterEntry } from '#simulation/protocols/pn-counter/entry.ts';
import { pnCounter } from '#simulation/protocols/pn-counter/protocol.ts';
import type { StateBasedCrdt } from '#simulation/protocols/kit/families/state-based-crdt.ts';
import { sharedTextEntry } from '#simulation/protocols/shared-text/entry.ts';
import { textCrdt, type TextUpdate } from '#simulation/protocols/shared-text/protocol.ts';
import { twoPhaseSetEntry } from '#simulation/protocols/two-phase-set/entry.ts';
import { twoPhaseSet, type SetUpdate } from '#simulation/protocols/two-phase-set/protocol.ts';
import { expectSummaries } from '../../support/node-summaries.ts';
import {
  formatBrokenRuleTranscript,
  expectGolden,
  searchForViolation,
  formatTitledTranscript,
  takeTimedMoves,
} from '../../support/protocol-runs.ts';

const entries: readonly CatalogEntry[] = [
  gCounterEntry,
  pnCounterEntry,
  twoPhaseSetEntry,
  orSetEntry,
  operationCounterEntry,
  sharedTextEntry,
];
const proofs = entries.map((entry) => ({ entry, name: entry.name, proof: searchForViolation(entry.example()) }));

describe('conflict-free replicated data types', () => {
  for (const { name, proof } of proofs) {
    it(`${name}: replicas with the same updates agree in all ${proof.states} states with a loss and a duplicate`, () => {
      expect(proof.kind).toBe('impossible');
    });
  }

  it.each(proofs)('$name matches the recorded transcript', ({ entry }) => {
    const { config, timed } = entry.example();
    // The timed run uses seed 5, and shows up to 20 moves.
    expectGolden(entry, [
      formatTitledTranscript('Losses and duplicates, and all agree', config, takeTimedMoves(config, 5, timed, 20)),
      ...Object.keys(entry.brokenRules).map((rule) => formatBrokenRuleTranscript(entry, rule)),
    ]);
  });
});

describe('a replica’s summary shows the state behind its value', () => {
  it('G-Counter: the increments of each replica', () => {
    expectSummaries(gCounterEntry.example().config, [
      ['A asks: increment', 'A: value 1 (on disk); updates by A+B 1+0 (on disk); increments [1:A, 0:B] (on disk)'],
      ['A’s sync timer fires'],
      ['B asks: increment'],
      [
        'Deliver state: 1 from A to B',
        'B: value 2 (on disk); updates by A+B 1+1 (on disk); increments [1:A, 1:B] (on disk)',
      ],
    ]);
  });

  it('PN-Counter: the increments and decrements of each replica', () => {
    expectSummaries(pnCounterEntry.example().config, [
      ['A asks: increment'],
      [
        'A asks: decrement',
        'A: value 0 (on disk); updates by A+B 2+0 (on disk); ups and downs [↑1 ↓1:A, ↑0 ↓0:B] (on disk)',
      ],
    ]);
  });

  it('2P-Set: the elements, including removed ones that can never come back', () => {
    expectSummaries(twoPhaseSetEntry.example().config, [
      ['A asks: add milk', 'A: updates by A+B 1+0 (on disk); elements [milk] (on disk)'],
      ['A asks: remove milk', 'A: updates by A+B 2+0 (on disk); elements [milk removed] (on disk)'],
    ]);
  });

  it('OR-Set: the elements with the tag of each add', () => {
    expectSummaries(orSetEntry.example().config, [
      ['A asks: add milk', 'A: updates by A+B 1+0 (on disk); elements [milk:A1] (on disk)'],
      ['A asks: remove milk', 'A: updates by A+B 2+0 (on disk); elements [milk:A1 removed] (on disk)'],
      ['A asks: add milk', 'A: updates by A+B 3+0 (on disk); elements [milk:A1 removed, milk:A2] (on disk)'],
    ]);
  });

  it('Shared text: the words, including deleted ones', () => {
    expectSummaries(sharedTextEntry.example().config, [
      ['A asks: write new before blue', 'A: updates by A+B 1+0 (on disk); words [new:A1, blue, shoes] (on disk)'],
      ['B asks: delete blue', 'B: updates by A+B 0+1 (on disk); words [blue removed, shoes] (on disk)'],
      ['A’s sync timer fires'],
      ['Deliver new A1 from A to B', 'B: updates by A+B 1+1 (on disk); words [new:A1, blue removed, shoes] (on disk)'],
    ]);
  });

  it('Operation-based counter: the increments it has counted, and which replicas have acknowledged its own', () => {
    expectSummaries(operationCounterEntry.example().config, [
      [
        'A asks: increment',
        'A: value 1 (on disk); B confirmed 0 of 1 (on disk); increments heard of [1:A, 0:B] (on disk)',
      ],
      [
        'Deliver increment no. 1 from A to B',
        'B: value 1 (on disk); A confirmed 0 of 0 (on disk); increments heard of [1:A, 0:B] (on disk)',
      ],
      [
        'Deliver has no. 1 from B to A',
        'A: value 1 (on disk); B confirmed 1 of 1 (on disk); increments heard of [1:A, 0:B] (on disk)',
      ],
    ]);
  });
});

/**
 * Generates states that three replicas can reach by making a few updates and occasionally merging each other's state.
 */
function arbitraryReplicaStates<State, Update>(
  { empty, update, merge }: StateBasedCrdt<State, Update>,
  updates: fc.Arbitrary<Update>,
): fc.Arbitrary<readonly State[]> {
  // In each step, `node` merges the state of the replica `hears`, or applies `update` if `hears` is `null`.
  const step = fc.record({ node: fc.nat(2), hears: fc.option(fc.nat(2)), update: updates });
  return fc.array(step, { maxLength: 12 }).map((steps) =>
    steps.reduce<readonly State[]>(
      (states, { node, hears, update: operation }) => {
        const localState = states[node] as State;
        return states.with(
          node,
          hears === null ? update(localState, operation, node) : merge(localState, states[hears] as State),
        );
      },
      [empty(3), empty(3), empty(3)],
    ),
  );
}

/** Checks that `merge` is commutative, associative and idempotent, and that an update never moves a state down. */
async function checkJoin<State, Update>(
  crdt: StateBasedCrdt<State, Update>,
  updates: fc.Arbitrary<Update>,
): Promise<void> {
  const { merge, update } = crdt;
  await fc.assert(
    fc.property(arbitraryReplicaStates(crdt, updates), updates, ([stateA, stateB, stateC], operation) => {
      const a = stateA as State;
      const b = stateB as State;
      const c = stateC as State;
      expect(merge(a, b)).toEqual(merge(b, a));
      expect(merge(merge(a, b), c)).toEqual(merge(a, merge(b, c)));
      expect(merge(a, a)).toEqual(a);
      // An update only moves a state up in the lattice, so merging in the state from before the update changes nothing.
      const updatedState = update(a, operation, 0);
      expect(merge(updatedState, a)).toEqual(updatedState);
    }),
  );
}

describe('merging a state-based CRDT is a semilattice join, and updates only move up in the lattice', () => {
  const setUpdates = fc.record<SetUpdate>({
    kind: fc.constantFrom('add', 'remove'),
    element: fc.constantFrom('milk', 'bread'),
  });
  it('G-Counter', () => checkJoin(gCounter(), fc.constant('increment')));
  it('PN-Counter', () => checkJoin(pnCounter(), fc.constantFrom('increment', 'decrement')));
  it('2P-Set', () => checkJoin(twoPhaseSet(), setUpdates));
  it('OR-Set', () => checkJoin(orSet(), setUpdates));
  it('Shared text', () => checkJoin(textCrdt(), textUpdates));
});

const arbitraryWord = fc.constantFrom('blue', 'shoes', 'new');
const textUpdates: fc.Arbitrary<TextUpdate> = fc.oneof(
  fc.record({ kind: fc.constant('write' as const), word: arbitraryWord, before: arbitraryWord }),
  fc.record({ kind: fc.constant('delete' as const), word: arbitraryWord }),
);

describe('two people editing the same text concurrently', () => {
  /** Returns the text that both people see after merging, if they each start from “blue shoes”. */
  const mergeEdits = (annEdits: readonly TextUpdate[], benEdits: readonly TextUpdate[]) => {
    const { empty, update, merge, value } = textCrdt();
    const applyUpdates = (updates: readonly TextUpdate[], node: number) =>
      updates.reduce((state, operation) => update(state, operation, node), empty(2));
    return value(merge(applyUpdates(annEdits, 0), applyUpdates(benEdits, 1)));
  };
  const write = (word: string, before: string): TextUpdate => ({ kind: 'write', word, before });

  it('a new word keeps its position even if the word beside it is deleted', () => {
    expect(mergeEdits([write('warm', 'shoes')], [{ kind: 'delete', word: 'blue' }])).toBe('warm shoes');
  });

  it('two phrases inserted at the same position are not interleaved', () => {
    const writePhrase = (firstWord: string, secondWord: string) => [
      write(firstWord, 'shoes'),
      write(secondWord, 'shoes'),
    ];
    expect(mergeEdits(writePhrase('very', 'warm'), writePhrase('quite', 'dry'))).toBe('blue quite dry very warm shoes');
  });
});

describe('an element that is added again after it was removed', () => {
  const milkUpdate = (kind: SetUpdate['kind']): SetUpdate => ({ kind, element: 'milk' });
  const getValueAfterReAdd = <State>({ empty, update, value }: StateBasedCrdt<State, SetUpdate>) =>
    value(
      [milkUpdate('add'), milkUpdate('remove'), milkUpdate('add')].reduce(
        (state, operation) => update(state, operation, 0),
        empty(1),
      ),
    );

  it('is missing from a 2P-Set, but is in an OR-Set', () => {
    expect([getValueAfterReAdd(twoPhaseSet()), getValueAfterReAdd(orSet())]).toEqual([[], ['milk']]);
  });

  it('survives a concurrent remove only in an OR-Set', () => {
    const getValueAfterConcurrentRemove = <State>({
      empty,
      update,
      merge,
      value,
    }: StateBasedCrdt<State, SetUpdate>) => {
      const sharedState = update(empty(2), milkUpdate('add'), 0);
      return value(merge(update(sharedState, milkUpdate('remove'), 0), update(sharedState, milkUpdate('add'), 1)));
    };
    expect([getValueAfterConcurrentRemove(twoPhaseSet()), getValueAfterConcurrentRemove(orSet())]).toEqual([
      [],
      ['milk'],
    ]);
  });
});

it('a PN-Counter can fall below zero if two replicas each spend the last unit', () => {
  const { empty, update, merge, value } = pnCounter();
  const lastUnitState = update(empty(2), 'increment', 0);
  expect(value(merge(update(lastUnitState, 'decrement', 0), update(lastUnitState, 'decrement', 1)))).toBe(-1);
});
