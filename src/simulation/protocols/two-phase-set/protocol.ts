/**
 * A set in which each element can only be removed once. Removing an element leaves a tombstone, so adding it again has
 * no effect.
 */
import type { StateBasedCrdt } from '#simulation/protocols/kit/families/state-based-crdt.ts';

export interface TwoPhaseSetState {
  /** Every element that has been added, sorted. */
  readonly added: readonly string[];
  /** The tombstones, sorted. */
  readonly removed: readonly string[];
}
export interface SetUpdate {
  readonly kind: 'add' | 'remove';
  readonly element: string;
}
export type TwoPhaseSetBrokenRule = 'noTombstones';

export const sortedUnion = (a: readonly string[], b: readonly string[]): readonly string[] =>
  [...new Set([...a, ...b])].sort();

export const describeSetUpdate = ({ kind, element }: SetUpdate): string =>
  `${kind === 'add' ? 'Add' : 'Remove'} ${element}`;

/** Shapiro et al. 2011, A comprehensive study of CRDTs, specification 12. */
export function twoPhaseSet(broken?: TwoPhaseSetBrokenRule): StateBasedCrdt<TwoPhaseSetState, SetUpdate> {
  return {
    name: '2P-Set',
    empty: () => ({ added: [], removed: [] }),
    update: ({ added, removed }, { kind, element }) => {
      if (kind === 'add') return { added: sortedUnion(added, [element]), removed };
      if (broken === 'noTombstones') return { added: added.filter((existing) => existing !== element), removed };
      // An element can only be removed once this replica has seen it added.
      return { added, removed: added.includes(element) ? sortedUnion(removed, [element]) : removed };
    },
    merge: (a, b) => ({
      added: sortedUnion(a.added, b.added),
      removed: sortedUnion(a.removed, b.removed),
    }),
    value: ({ added, removed }) => added.filter((element) => !removed.includes(element)),
    // An empty set is labelled with its first tombstone, if it has one.
    emptySetLabel: ({ removed: [firstRemoved] }) => firstRemoved && `${firstRemoved} gone`,
    updateText: ({ kind, element }) => `${kind} ${element}`,
    updateSentence: describeSetUpdate,
    toCellRow: ({ added, removed }) => ({
      name: 'elements',
      cells: added.map((element) => ({ text: element, ...(removed.includes(element) && { mark: 'removed' }) })),
    }),
  };
}
