/**
 * An observed-remove set, in which an add wins over a remove that had not seen it. Each add gets a tag of its own, and
 * a remove only removes the tags that it sees. The model keeps the tags of removed elements forever, although dotted
 * version vectors would let it forget them.
 */
import type { StateBasedCrdt } from '#simulation/protocols/kit/families/state-based-crdt.ts';
import { describeSetUpdate, type SetUpdate, sortedUnion } from '#simulation/protocols/two-phase-set/protocol.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';

export interface OrSetState {
  /** All tags that were ever added, sorted. They have the form "element#node.number". */
  readonly added: readonly string[];
  /** The tags that were removed, sorted. */
  readonly removed: readonly string[];
  /** How many tags each node has created. */
  readonly counts: readonly number[];
}
export type OrSetBrokenRule = 'tagsAreNotUnique';

const elementOf = (tag: string): string => tag.slice(0, tag.indexOf('#'));
/** The second tag that A has created is shown as A2. */
function tagText(tag: string): string {
  const [node = '', count] = tag.slice(tag.indexOf('#') + 1).split('.');
  return count === undefined ? 'same' : `${nodeLetter(Number(node))}${count}`;
}

/** Shapiro et al. 2011, A comprehensive study, specification 15. */
export function orSet(broken?: OrSetBrokenRule): StateBasedCrdt<OrSetState, SetUpdate> {
  return {
    name: 'OR-Set',
    empty: (size) => ({ added: [], removed: [], counts: Array.from({ length: size }, () => 0) }),
    update: ({ added, removed, counts }, { kind, element }, self) => {
      if (kind === 'remove') {
        return {
          added,
          removed: sortedUnion(
            removed,
            added.filter((tag) => elementOf(tag) === element),
          ),
          counts,
        };
      }
      const count = (counts[self] ?? 0) + 1;
      const tag = broken === 'tagsAreNotUnique' ? `${element}#` : `${element}#${self}.${count}`;
      return { added: sortedUnion(added, [tag]), removed, counts: counts.with(self, count) };
    },
    merge: (one, other) => ({
      added: sortedUnion(one.added, other.added),
      removed: sortedUnion(one.removed, other.removed),
      counts: one.counts.map((count, node) => Math.max(count, other.counts[node] ?? 0)),
    }),
    value: listOrSetElements,
    updateText: ({ kind, element }) => `${kind} ${element}`,
    updateSentence: describeSetUpdate,
    parts: ({ added, removed }) => ({
      name: 'elements',
      cells: added.map((tag) => ({
        text: elementOf(tag),
        tag: tagText(tag),
        ...(removed.includes(tag) && { mark: 'removed' }),
      })),
    }),
  };
}

export const listOrSetElements = ({ added, removed }: OrSetState): readonly string[] =>
  sortedUnion(added.filter((tag) => !removed.includes(tag)).map(elementOf), []);
