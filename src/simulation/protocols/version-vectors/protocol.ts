/**
 * A value that each replica keeps a copy of, with all its siblings. Concurrent writes are kept side by side until a
 * client that has read them overwrites them. Each replica numbers the writes that it accepts, and a sibling keeps the
 * number of its own write, its dot. The model leaves out multiple keys, replicas that are removed, and merging siblings
 * without a client.
 */
import { otherNodes } from '#simulation/protocols/kit/families/node-lists.ts';
import { respond, send, setTimer } from '#simulation/simulator/effects.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import type { NodeId, Protocol } from '#simulation/simulator/protocol.ts';

export interface VersionVectorsOptions {
  /** With `clientsShareAnId`, all replicas number their writes under the id of node A. */
  readonly broken?: VersionVectorsBrokenRule | undefined;
}
export type VersionVectorsBrokenRule = 'clientsShareAnId' | 'noDot';

/** For each replica, how many of its writes are known. For replica `i`, these are the writes 1 to `vector[i]`. */
export type VersionVector = readonly number[];
export interface Sibling {
  readonly value: string;
  /** Its dot: the replica that accepted the write, and the number it gave it. */
  readonly id: NodeId;
  readonly count: number;
}
export interface VersionVectorsDurable {
  readonly siblings: readonly Sibling[];
  /** All writes that this replica has seen, including those that have been overwritten. */
  readonly known: VersionVector;
}
/**
 * For each client of this replica, which writes it had seen when it last read. This is the context of its next write.
 */
export interface VersionVectorsVolatile {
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
const covers = (vector: VersionVector, { id, count }: Sibling): boolean => (vector[id] ?? 0) >= count;

/**
 * All nodes are replicas, each with its own clients (Parker et al. 1983; Preguiça et al. 2010, dotted version vectors).
 */
export function versionVectors({ broken }: VersionVectorsOptions = {}): VersionVectors {
  const write = (
    { siblings, known }: VersionVectorsDurable,
    context: VersionVector,
    value: string,
    self: NodeId,
  ): VersionVectorsDurable => {
    const id = broken === 'clientsShareAnId' ? 0 : self;
    const count = (known[id] ?? 0) + 1;
    const after = known.with(id, count);
    // Without the dot, a write's vector claims that its client has seen all earlier writes of the same replica.
    const read = broken === 'noDot' ? context.with(id, count) : context;
    const kept = siblings.filter((sibling) => !covers(read, sibling));
    return { siblings: sorted([...kept, { value, id, count }]), known: after };
  };

  return {
    name: 'Version vectors',
    newDisk: (_, size) => ({ siblings: [], known: Array.from({ length: size }, () => 0) }),
    boot: () => ({ volatile: { contexts: {} }, effects: [syncTimer] }),
    step: (durable, volatile, event, { self, size }) => {
      if (event.kind === 'message') return { durable: merge(durable, event.message), volatile, effects: [] };
      if (event.kind === 'timer') {
        const copies =
          durable.siblings.length > 0
            ? otherNodes(self, size).map((to) => send(to, { kind: 'siblings', ...durable }))
            : [];
        return { durable, volatile, effects: [...copies, syncTimer] };
      }
      const { operation, request } = event;
      const answer = (kind: VersionVectorsResponse['kind'], siblings: readonly Sibling[]) =>
        respond(operation, { kind, values: siblings.map(({ value }) => value) });
      const { client } = request;
      if (request.kind === 'read') {
        const others = Object.entries(volatile.contexts).filter(([name]) => name !== client);
        const contexts = Object.fromEntries(
          [...others, [client, durable.known] as const].sort(([one], [other]) => (one < other ? -1 : 1)),
        );
        return { durable, volatile: { contexts }, effects: [answer('read', durable.siblings)] };
      }
      const context = volatile.contexts[client] ?? durable.known.map(() => 0);
      const replaced = durable.siblings.filter((sibling) => covers(context, sibling));
      return {
        durable: write(durable, context, request.value, self),
        volatile,
        effects: [answer('written', replaced)],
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
          { name: 'has seen', column: 'detail', value: vectorText(known), isOnDisk: true },
          ...Object.entries(volatile?.contexts ?? {})
            .slice(0, 2)
            .map(([client, context]) => ({ name: `${client} has read`, value: vectorText(context) })),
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

/** A sibling stays if both replicas have it, or if the one that lacks it has never seen it. */
function merge(one: VersionVectorsDurable, other: VersionVectorsDurable): VersionVectorsDurable {
  const isIn = (siblings: readonly Sibling[], { id, count }: Sibling) =>
    siblings.some((held) => held.id === id && held.count === count);
  const mine = one.siblings.filter((sibling) => isIn(other.siblings, sibling) || !covers(other.known, sibling));
  const theirs = other.siblings.filter((sibling) => !covers(one.known, sibling));
  return {
    siblings: sorted([...mine, ...theirs]),
    known: one.known.map((count, id) => Math.max(count, other.known[id] ?? 0)),
  };
}

const sorted = (siblings: readonly Sibling[]): readonly Sibling[] =>
  siblings.toSorted((one, other) => one.id - other.id || one.count - other.count);
/** Such as "A2 B1": the first two writes of A, and the first of B. */
const vectorText = (vector: VersionVector): string =>
  vector.flatMap((count, id) => (count > 0 ? [`${nodeLetter(id)}${count}`] : [])).join(' ') || 'nothing';
export const formatSiblings = (siblings: readonly Sibling[]): string =>
  siblings.map(({ value, id, count }) => `${value} (${nodeLetter(id)}${count})`).join(' | ');
