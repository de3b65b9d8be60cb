/**
 * A replicated value with siblings: concurrent writes are kept side by side until a client that has read them
 * overwrites them. Each replica numbers the writes that it accepts, and a sibling stores the replica and number of its
 * own write, which is called its dot. The model doesn't include multiple keys, removing replicas, or merging siblings
 * without a client.
 */
import { otherNodes } from '#simulation/protocols/kit/families/node-lists.ts';
import { respond, send, setTimer } from '#simulation/simulator/effects.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import type { NodeId, Protocol } from '#simulation/simulator/protocol.ts';

export interface VersionVectorsOptions {
  /** With `clientsShareAnId`, every replica numbers its writes under node A's ID. */
  readonly broken?: VersionVectorsBrokenRule | undefined;
}
export type VersionVectorsBrokenRule = 'clientsShareAnId' | 'noDot';

/** How many of each replica's writes have been seen. For replica `i`, those are writes 1 to `vector[i]`. */
export type VersionVector = readonly number[];
export interface Sibling {
  readonly value: string;
  /** The replica that accepted the write. Together with `count`, this is the sibling's dot. */
  readonly id: NodeId;
  /** The write's sequence number on that replica, from 1. */
  readonly count: number;
}
export interface VersionVectorsDurable {
  readonly siblings: readonly Sibling[];
  /** Every write that this replica has seen, including the ones that have been overwritten. */
  readonly known: VersionVector;
}
export interface VersionVectorsVolatile {
  /**
   * The causal context for each client's next write, by client name: the writes that this replica had seen when the
   * client last read from it.
   */
  readonly contexts: Readonly<Record<string, VersionVector>>;
}
type VersionVectorsMessage = { readonly kind: 'siblings' } & VersionVectorsDurable;
export type VersionVectorsRequest =
  | { readonly kind: 'read'; readonly client: string }
  | { readonly kind: 'write'; readonly client: string; readonly value: string };
/** A read returns the siblings. A write returns the siblings that it replaced, all of which its client had read. */
export interface VersionVectorsResponse {
  readonly kind: 'read' | 'written';
  readonly values: readonly string[];
}
export type VersionVectors = Protocol<
  VersionVectorsDurable,
  VersionVectorsVolatile,
  VersionVectorsMessage,
  'sync',
  VersionVectorsRequest,
  VersionVectorsResponse
>;

const syncTimer = setTimer('sync', 10, 15);
const hasSeenWrite = (vector: VersionVector, { id, count }: Sibling): boolean => (vector[id] ?? 0) >= count;

/** Every node is a replica with its own clients (Parker et al. 1983; Preguiça et al. 2010, dotted version vectors). */
export function versionVectors({ broken }: VersionVectorsOptions = {}): VersionVectors {
  /** Adds the value as a new sibling, and removes the siblings that the client's `context` shows it had read. */
  const applyWrite = (
    { siblings, known }: VersionVectorsDurable,
    context: VersionVector,
    value: string,
    self: NodeId,
  ): VersionVectorsDurable => {
    const id = broken === 'clientsShareAnId' ? 0 : self;
    const count = (known[id] ?? 0) + 1;
    const nextKnown = known.with(id, count);
    // With `noDot`, the write counts as having seen all of this replica's earlier writes, so it overwrites them too.
    const effectiveContext = broken === 'noDot' ? context.with(id, count) : context;
    const concurrentSiblings = siblings.filter((sibling) => !hasSeenWrite(effectiveContext, sibling));
    return { siblings: sortSiblings([...concurrentSiblings, { value, id, count }]), known: nextKnown };
  };

  return {
    name: 'Version vectors',
    newDisk: (_, size) => ({ siblings: [], known: Array.from({ length: size }, () => 0) }),
    boot: () => ({ volatile: { contexts: {} }, effects: [syncTimer] }),
    step: (durable, volatile, event, { self, size }) => {
      if (event.kind === 'message') return { durable: merge(durable, event.message), volatile, effects: [] };
      if (event.kind === 'timer') {
        const syncEffects =
          durable.siblings.length > 0
            ? otherNodes(self, size).map((to) => send(to, { kind: 'siblings', ...durable }))
            : [];
        return { durable, volatile, effects: [...syncEffects, syncTimer] };
      }
      const { operation, request } = event;
      const respondWith = (kind: VersionVectorsResponse['kind'], siblings: readonly Sibling[]) =>
        respond(operation, { kind, values: siblings.map(({ value }) => value) });
      const { client } = request;
      if (request.kind === 'read') {
        const otherContexts = Object.entries(volatile.contexts).filter(([name]) => name !== client);
        // Keep the keys sorted, so that equal states serialise to the same JSON.
        const contexts = Object.fromEntries(
          [...otherContexts, [client, durable.known] as const].sort(([a], [b]) => (a < b ? -1 : 1)),
        );
        return { durable, volatile: { contexts }, effects: [respondWith('read', durable.siblings)] };
      }
      // A client that hasn't read yet has seen nothing.
      const context = volatile.contexts[client] ?? durable.known.map(() => 0);
      const replacedSiblings = durable.siblings.filter((sibling) => hasSeenWrite(context, sibling));
      return {
        durable: applyWrite(durable, context, request.value, self),
        volatile,
        effects: [respondWith('written', replacedSiblings)],
      };
    },
    labels: {
      message: ({ siblings }) => formatSiblings(siblings),
      describeMessage: ({ siblings }) => {
        const values = siblings.map(({ value }) => value).join(' | ');
        return {
          brief: values.length > 12 ? `${siblings.length} siblings` : values,
          noun: `update “${formatSiblings(siblings)}”`,
        };
      },
      timer: () => 'sync timer',
      firings: ['send', 'sends'],
      timerSentence: (_, node) => `${node} sends what it has`,
      request: (request) => `${request.client} ${request.kind === 'write' ? `writes ${request.value}` : 'reads'}`,
      requestSentence: (request, node) =>
        `${request.client} ${request.kind === 'write' ? `writes ${request.value} on` : 'reads from'} ${node}`,
      response: ({ kind, values }) => (kind === 'written' ? kind : values.join(' | ') || 'nothing'),
      role: ({ siblings }) => formatSiblings(siblings) || null,
      summary: ({ siblings, known }, volatile) => ({
        facts: [
          { name: 'has seen', column: 'detail', value: formatVector(known), isOnDisk: true },
          // A summary has room for three facts, which leaves two for clients.
          ...Object.entries(volatile?.contexts ?? {})
            .slice(0, 2)
            .map(([client, context]) => ({ name: `${client} has read`, value: formatVector(context) })),
        ],
        row: {
          name: 'siblings',
          cells: siblings.map(({ value, id, count }) => ({ text: value, tag: `${nodeLetter(id)}${count}` })),
          isOnDisk: true,
        },
      }),
    },
  };
}

/** A sibling survives the merge if both replicas have it, or if the replica without it has never seen that write. */
function merge(local: VersionVectorsDurable, remote: VersionVectorsDurable): VersionVectorsDurable {
  const hasSibling = (siblings: readonly Sibling[], { id, count }: Sibling) =>
    siblings.some((sibling) => sibling.id === id && sibling.count === count);
  const localSiblings = local.siblings.filter(
    (sibling) => hasSibling(remote.siblings, sibling) || !hasSeenWrite(remote.known, sibling),
  );
  const newSiblings = remote.siblings.filter((sibling) => !hasSeenWrite(local.known, sibling));
  return {
    siblings: sortSiblings([...localSiblings, ...newSiblings]),
    known: local.known.map((count, id) => Math.max(count, remote.known[id] ?? 0)),
  };
}

const sortSiblings = (siblings: readonly Sibling[]): readonly Sibling[] =>
  siblings.toSorted((a, b) => a.id - b.id || a.count - b.count);
/** For example, "A2 B1" means A's first two writes and B's first write. */
const formatVector = (vector: VersionVector): string =>
  vector.flatMap((count, id) => (count > 0 ? [`${nodeLetter(id)}${count}`] : [])).join(' ') || 'nothing';
export const formatSiblings = (siblings: readonly Sibling[]): string =>
  siblings.map(({ value, id, count }) => `${value} (${nodeLetter(id)}${count})`).join(' | ');
