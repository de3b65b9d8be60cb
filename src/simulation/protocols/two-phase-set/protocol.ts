/**
 * A set in which each element can be removed only once. A removed element leaves a tombstone, so it can never come
 * back.
 */
import type { StateBasedCrdt } from '#simulation/protocols/kit/families/state-based-crdt.ts';

export interface TwoPhaseSetState {
  /** Both lists are sorted. */
  readonly added: readonly string[];
  readonly removed: readonly string[];
}
export interface SetUpdate {
  readonly kind: 'add' | 'remove';
  readonly element: string;
}
export type TwoPhaseSetBrokenRule = 'noTombstones';

export const sortedUnion = (one: readonly string[], other: readonly string[]): readonly string[] =>
  [...new Set([...one, ...other])].sort();

export const describeSetUpdate = ({ kind, element }: SetUpdate): string =>
  `${kind === 'add' ? 'Add' : 'Remove'} ${element}`;

/** Shapiro et al. 2011, A comprehensive study, specification 12. */
export function twoPhaseSet(broken?: TwoPhaseSetBrokenRule): StateBasedCrdt<TwoPhaseSetState, SetUpdate> {
  return {
    name: '2P-Set',
    empty: () => ({ added: [], removed: [] }),
    update: ({ added, removed }, { kind, element }) => {
      if (kind === 'add') return { added: sortedUnion(added, [element]), removed };
      if (broken === 'noTombstones') return { added: added.filter((held) => held !== element), removed };
      return { added, removed: added.includes(element) ? sortedUnion(removed, [element]) : removed };
    },
    merge: (one, other) => ({
      added: sortedUnion(one.added, other.added),
      removed: sortedUnion(one.removed, other.removed),
    }),
    value: ({ added, removed }) => added.filter((element) => !removed.includes(element)),
    remark: ({ removed: [first] }) => first && `${first} gone`,
    updateText: ({ kind, element }) => `${kind} ${element}`,
    updateSentence: describeSetUpdate,
    parts: ({ added, removed }) => ({
      name: 'elements',
      cells: added.map((element) => ({ text: element, ...(removed.includes(element) && { mark: 'removed' }) })),
    }),
  };
}
