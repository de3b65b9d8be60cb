import { formatList } from '#base/format-list.ts';
import type { Sibling, VersionVectors } from '#simulation/protocols/version-vectors/protocol.ts';
import { markRoutine, type ProtocolNarration } from '#simulation/narration/move-narration.ts';

/** Narrates version vectors. Siblings are the values of concurrent writes, which a replica keeps side by side. */
export const versionVectorsNarration: ProtocolNarration<VersionVectors> = {
  message: ({ name, senderName, stateBefore, stateAfter }) => {
    const siblingsBefore = stateBefore.durable.siblings;
    const siblingsAfter = stateAfter.durable.siblings;
    const newSiblings = subtractSiblings(siblingsAfter, siblingsBefore);
    const droppedSiblings = subtractSiblings(siblingsBefore, siblingsAfter);
    const survivingSiblings = subtractSiblings(siblingsAfter, subtractSiblings(siblingsAfter, siblingsBefore));
    if (droppedSiblings.length > 0) {
      const action =
        newSiblings.length > 0
          ? `replaces ${formatValues(droppedSiblings)} with ${formatValues(newSiblings)}`
          : `drops ${formatValues(droppedSiblings)}`;
      return `${name} ${action}, because ${senderName}’s vector shows that ${senderName} has seen and overwritten ${formatValues(droppedSiblings)}`;
    }
    if (newSiblings.length === 0) {
      return markRoutine(
        `${name} keeps ${formatValues(siblingsAfter)}, because its vector covers every value that ${senderName} sends`,
      );
    }
    return survivingSiblings.length === 0
      ? `${name} stores ${formatValues(newSiblings)}, because its vector doesn’t cover that write yet`
      : `${name} stores ${formatValues(newSiblings)} next to ${formatValues(survivingSiblings)}, because neither write has replaced the other`;
  },
  request: ({ name, sentence, stateBefore, stateAfter, clientResponse }, request) => {
    if (request.kind === 'read') return `${sentence} and sees ${formatValues(stateAfter.durable.siblings)}`;
    const { client } = request;
    const droppedSiblings = subtractSiblings(stateBefore.durable.siblings, stateAfter.durable.siblings);
    const survivingSiblings = subtractSiblings(stateBefore.durable.siblings, droppedSiblings);
    // `clientResponse.values` lists the replaced siblings that the client had read, so any others were dropped unseen.
    if (droppedSiblings.length > (clientResponse?.values.length ?? 0)) {
      return `${sentence}, and ${name} drops ${formatValues(droppedSiblings)}, because the new vector claims more than ${client} has read`;
    }
    if (droppedSiblings.length > 0) {
      return `${sentence}, which replaces ${formatValues(droppedSiblings)}, because ${client} has read ${droppedSiblings.length > 1 ? 'them' : 'it'}`;
    }
    return survivingSiblings.length > 0
      ? `${sentence}, and ${name} keeps ${formatValues(survivingSiblings)} too, because ${client} hasn’t read ${survivingSiblings.length > 1 ? 'them' : 'it'}`
      : null;
  },
};

const formatValues = (siblings: readonly Sibling[]): string =>
  siblings.length > 3 ? `${siblings.length} values` : formatList(siblings.map(({ value }) => value)) || 'nothing';

/**
 * Returns the siblings that aren't excluded. A sibling is identified by its replica (`id`) and its write number
 * (`count`).
 */
const subtractSiblings = (siblings: readonly Sibling[], excludedSiblings: readonly Sibling[]): readonly Sibling[] =>
  siblings.filter(
    ({ id, count }) => !excludedSiblings.some((excluded) => excluded.id === id && excluded.count === count),
  );
