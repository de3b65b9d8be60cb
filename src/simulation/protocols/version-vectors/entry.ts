import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import type { NodeId } from '#simulation/simulator/protocol.ts';
import { noFaults, type World } from '#simulation/simulator/world.ts';
import { formatSiblings, versionVectors, type VersionVectors, type VersionVectorsBrokenRule } from './protocol.ts';

/** Returns the values of a replica's siblings. */
export const listSiblingValues = ({ nodes }: Pick<World<VersionVectors>, 'nodes'>, node: NodeId): readonly string[] =>
  nodes[node]?.durable.siblings.map(({ value }) => value) ?? [];

/**
 * Returns the acknowledged writes that have disappeared from every replica, without being overwritten by a client that
 * had read them. This reads `history`, so a search must set `comparesHistory`, or it would merge worlds that differ.
 */
export function findLostUnreadWrites({ nodes, history }: World<VersionVectors>): readonly string[] {
  // The `values` of a `written` response are the ones that the write replaced, not the one that it wrote.
  const knowinglyOverwrittenValues = new Set(
    history.flatMap((event) =>
      event.kind === 'returned' && event.response.kind === 'written' ? event.response.values : [],
    ),
  );
  const storedValues = new Set(nodes.flatMap(({ durable }) => durable.siblings.map(({ value }) => value)));
  return history.flatMap((event) => {
    const value = event.kind === 'returned' ? findWrittenValue(history, event.operation) : null;
    return value === null || knowinglyOverwrittenValues.has(value) || storedValues.has(value) ? [] : [value];
  });
}

/**
 * Returns the values that a write should have replaced, but that are still stored beside the value that it wrote. This
 * also reads `history`, so a search must set `comparesHistory`.
 */
function findFalseSiblings({ nodes, history }: World<VersionVectors>): readonly string[] {
  const completedWrites = history.flatMap((event) => {
    const value = event.kind === 'returned' ? findWrittenValue(history, event.operation) : null;
    return event.kind === 'returned' && value !== null ? [{ value, replaced: event.response.values }] : [];
  });
  return nodes.flatMap((_, node) => {
    const siblings = listSiblingValues({ nodes }, node);
    return siblings.filter((sibling) =>
      completedWrites.some(({ value, replaced }) => siblings.includes(value) && replaced.includes(sibling)),
    );
  });
}

/** Returns the value that the operation wrote, or `null` if it isn't a write. */
const findWrittenValue = (history: World<VersionVectors>['history'], operation: number): string | null => {
  const invocation = history.find((event) => event.kind === 'invoked' && event.operation === operation);
  return invocation?.kind === 'invoked' && invocation.request.kind === 'write' ? invocation.request.value : null;
};

const noLostWrites: Invariant<World<VersionVectors>> = {
  name: 'No write is lost before a later writer has read it',
  violation: (world) => {
    const [lostValue] = findLostUnreadWrites(world);
    return lostValue === undefined
      ? null
      : `${lostValue} was acknowledged, nobody wrote over it knowingly, and no replica has it`;
  },
};

const brokenRules: Record<VersionVectorsBrokenRule, string> = {
  clientsShareAnId:
    'Two writers number their writes under one id, as copies of one profile would: different writes look the same.',
  // A dot is the (replica, counter) pair that identifies a single write.
  noDot: 'A write’s vector counts all earlier writes of its replica as read: concurrent ones look ordered.',
};

export const versionVectorsEntry: CatalogEntry<VersionVectors> = {
  id: 'version-vectors',
  name: 'Version vectors',
  source: 'Parker et al. 1983; Preguiça et al. 2010, Dotted Version Vectors',
  brokenRules,
  notes: (world) =>
    findLostUnreadWrites(world).map((value) => `${value} is gone, replaced by a writer who never read it`),
  observations: {
    /** The maximum number of siblings on any replica. */
    siblings: ({ nodes }) => Math.max(...nodes.map(({ durable }) => durable.siblings.length)),
    replicasAgree: ({ nodes }) => new Set(nodes.map(({ durable }) => formatSiblings(durable.siblings))).size === 1,
    /** The number of acknowledged writes that disappeared without being overwritten by a client that had read them. */
    unreadWritesLost: (world) => findLostUnreadWrites(world).length,
    /** The number of values that are still siblings of the value that was meant to overwrite them. */
    falseSiblings: (world) => findFalseSiblings(world).length,
    /** Each replica's values, such as "x | y, x". Bars separate siblings, and commas separate replicas. */
    held: ({ nodes }) => nodes.map((_, node) => listSiblingValues({ nodes }, node).join(' | ') || 'nothing').join(', '),
  },
  example: (broken) => ({
    config: {
      protocol: versionVectors({ broken: broken as VersionVectorsBrokenRule | undefined }),
      size: 2,
      budget: { ...noFaults, fires: 3, drops: 1 },
      requests: [
        [
          { kind: 'write', client: 'Ann', value: 'x' },
          { kind: 'write', client: 'Bob', value: 'y' },
          { kind: 'read', client: 'Ann' },
          { kind: 'write', client: 'Ann', value: 'z' },
        ],
        [{ kind: 'write', client: 'Cy', value: 'w' }],
      ],
      comparesHistory: true,
    },
    timed: { link: { latency: [1, 6], loss: 0.2, duplication: 0.1 }, thinkTime: [5, 20] },
    invariants: [noLostWrites],
    // All five requests have been made, and the two replicas have the same siblings.
    hasSettled: (world) =>
      world.requestsMade[0] === 4 &&
      world.requestsMade[1] === 1 &&
      listSiblingValues(world, 0).join() === listSiblingValues(world, 1).join(),
  }),
};
