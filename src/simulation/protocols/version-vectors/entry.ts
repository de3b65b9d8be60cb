import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import type { NodeId } from '#simulation/simulator/protocol.ts';
import { noFaults, type World } from '#simulation/simulator/world.ts';
import { formatSiblings, versionVectors, type VersionVectors, type VersionVectorsBrokenRule } from './protocol.ts';

/** The siblings at a replica. */
export const listSiblingValues = ({ nodes }: Pick<World<VersionVectors>, 'nodes'>, node: NodeId): readonly string[] =>
  nodes[node]?.durable.siblings.map(({ value }) => value) ?? [];

/**
 * Acknowledged writes that have disappeared from every replica, although no client that had read them has overwritten
 * them. Searches need `comparesHistory` for this.
 */
export function findLostUnreadWrites({ nodes, history }: World<VersionVectors>): readonly string[] {
  const overwrittenKnowingly = new Set(
    history.flatMap((event) =>
      event.kind === 'returned' && event.response.kind === 'written' ? event.response.values : [],
    ),
  );
  const held = new Set(nodes.flatMap(({ durable }) => durable.siblings.map(({ value }) => value)));
  return history.flatMap((event) => {
    const value = event.kind === 'returned' ? writeOf(history, event.operation) : null;
    return value === null || overwrittenKnowingly.has(value) || held.has(value) ? [] : [value];
  });
}

/**
 * Values that are kept beside a newer one, although its writer had read them and meant to overwrite them. Searches need
 * `comparesHistory` for this.
 */
function falseSiblings({ nodes, history }: World<VersionVectors>): readonly string[] {
  const overwritten = history.flatMap((event) => {
    const value = event.kind === 'returned' ? writeOf(history, event.operation) : null;
    return event.kind === 'returned' && value !== null ? [{ value, replaced: event.response.values }] : [];
  });
  return nodes.flatMap((_, node) => {
    const held = listSiblingValues({ nodes }, node);
    return held.filter((each) =>
      overwritten.some(({ value, replaced }) => held.includes(value) && replaced.includes(each)),
    );
  });
}

const writeOf = (history: World<VersionVectors>['history'], operation: number): string | null => {
  const invoked = history.find((event) => event.kind === 'invoked' && event.operation === operation);
  return invoked?.kind === 'invoked' && invoked.request.kind === 'write' ? invoked.request.value : null;
};

const noneLost: Invariant<World<VersionVectors>> = {
  name: 'No write is lost before a later writer has read it',
  violation: (world) => {
    const [lost] = findLostUnreadWrites(world);
    return lost === undefined
      ? null
      : `${lost} was acknowledged, nobody wrote over it knowingly, and no replica has it`;
  },
};

const brokenRules: Record<VersionVectorsBrokenRule, string> = {
  clientsShareAnId:
    'Two writers number their writes under one id, as copies of one profile would: different writes look the same.',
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
    /** The largest number of siblings at any replica. */
    siblings: ({ nodes }) => Math.max(...nodes.map(({ durable }) => durable.siblings.length)),
    replicasAgree: ({ nodes }) => new Set(nodes.map(({ durable }) => formatSiblings(durable.siblings))).size === 1,
    /** Acknowledged writes that have disappeared, although no client that had read them has overwritten them. */
    unreadWritesLost: (world) => findLostUnreadWrites(world).length,
    /** Values that are still kept beside the one that was meant to overwrite them. */
    falseSiblings: (world) => falseSiblings(world).length,
    /** What each replica has, such as "x | y, x". */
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
    invariants: [noneLost],
    hasSettled: (world) =>
      world.requestsMade[0] === 4 &&
      world.requestsMade[1] === 1 &&
      listSiblingValues(world, 0).join() === listSiblingValues(world, 1).join(),
  }),
};
