/**
 * An observed-remove set, where an add wins over a remove that hadn't seen it. Each add gets a unique tag, and a remove
 * only affects the tags that it can see. The model keeps removed elements' tags forever, although dotted version
 * vectors would let it discard them.
 */
import type { StateBasedCrdt } from '#simulation/protocols/kit/families/state-based-crdt.ts';
import { describeSetUpdate, type SetUpdate, sortedUnion } from '#simulation/protocols/two-phase-set/protocol.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';

export interface OrSetState {
  /** Every tag that was ever added, sorted. A tag has the form "element#node.number", such as "milk#0.2". */
  readonly added: readonly string[];
  /** The tags that were removed, sorted. */
  readonly removed: readonly string[];
  /** How many tags each node has created. */
  readonly counts: readonly number[];
}
export type OrSetBrokenRule = 'tagsAreNotUnique';

const getTagElement = (tag: string): string => tag.slice(0, tag.indexOf('#'));
/** Formats node A's second tag as "A2". With `tagsAreNotUnique`, tags have no node or number, and show as "same". */
function formatTag(tag: string): string {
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
            added.filter((tag) => getTagElement(tag) === element),
          ),
          counts,
        };
      }
      const count = (counts[self] ?? 0) + 1;
      const tag = broken === 'tagsAreNotUnique' ? `${element}#` : `${element}#${self}.${count}`;
      return { added: sortedUnion(added, [tag]), removed, counts: counts.with(self, count) };
    },
    merge: (a, b) => ({
      added: sortedUnion(a.added, b.added),
      removed: sortedUnion(a.removed, b.removed),
      counts: a.counts.map((count, node) => Math.max(count, b.counts[node] ?? 0)),
    }),
    value: listOrSetElements,
    updateText: ({ kind, element }) => `${kind} ${element}`,
    updateSentence: describeSetUpdate,
    toCellRow: ({ added, removed }) => ({
      name: 'elements',
      cells: added.map((tag) => ({
        text: getTagElement(tag),
        tag: formatTag(tag),
        ...(removed.includes(tag) && { mark: 'removed' }),
      })),
    }),
  };
}

/** Returns the sorted elements that have at least one tag that hasn't been removed. */
export const listOrSetElements = ({ added, removed }: OrSetState): readonly string[] =>
  sortedUnion(added.filter((tag) => !removed.includes(tag)).map(getTagElement), []);
