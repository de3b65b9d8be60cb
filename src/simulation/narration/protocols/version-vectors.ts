import { formatList } from '#base/format-list.ts';
import type { Sibling, VersionVectors } from '#simulation/protocols/version-vectors/protocol.ts';
import { markRoutine, type ProtocolNarration } from '#simulation/narration/move-narration.ts';

export const versionVectorsNarration: ProtocolNarration<VersionVectors> = {
  message: ({ name, sender, was, is }) => {
    const earlier = was.durable.siblings;
    const now = is.durable.siblings;
    const gained = without(now, earlier);
    const lost = without(earlier, now);
    const kept = without(now, without(now, earlier));
    if (lost.length > 0) {
      const drops = gained.length > 0 ? `replaces ${values(lost)} with ${values(gained)}` : `drops ${values(lost)}`;
      return `${name} ${drops}, because ${sender}’s vector shows that ${sender} has seen and overwritten ${values(lost)}`;
    }
    if (gained.length === 0) {
      return markRoutine(`${name} keeps ${values(now)}, because its vector covers every value that ${sender} sends`);
    }
    return kept.length === 0
      ? `${name} stores ${values(gained)}, because its vector doesn’t cover that write yet`
      : `${name} stores ${values(gained)} next to ${values(kept)}, because neither write has replaced the other`;
  },
  request: ({ name, sentence, was, is, response }, request) => {
    if (request.kind === 'read') return `${sentence} and sees ${values(is.durable.siblings)}`;
    const { client } = request;
    const lost = without(was.durable.siblings, is.durable.siblings);
    const kept = without(was.durable.siblings, lost);
    if (lost.length > (response?.values.length ?? 0)) {
      return `${sentence}, and ${name} drops ${values(lost)}, because the new vector claims more than ${client} has read`;
    }
    if (lost.length > 0) {
      return `${sentence}, which replaces ${values(lost)}, because ${client} has read ${lost.length > 1 ? 'them' : 'it'}`;
    }
    return kept.length > 0
      ? `${sentence}, and ${name} keeps ${values(kept)} too, because ${client} hasn’t read ${kept.length > 1 ? 'them' : 'it'}`
      : null;
  },
};

const values = (siblings: readonly Sibling[]): string =>
  siblings.length > 3 ? `${siblings.length} values` : formatList(siblings.map(({ value }) => value)) || 'nothing';

const without = (siblings: readonly Sibling[], others: readonly Sibling[]): readonly Sibling[] =>
  siblings.filter(({ id, count }) => !others.some((other) => other.id === id && other.count === count));
