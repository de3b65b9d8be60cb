import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { filterPackets } from '#simulation/protocols/kit/families/filter-packets.ts';
import { toRecordedEvents } from '#simulation/simulator/checkers/history.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import {
  findSessionViolations,
  type SessionGuarantee,
  type SessionEvent,
} from '#simulation/simulator/checkers/sessions.ts';
import { noFaults, type World } from '#simulation/simulator/world.ts';
import {
  leaderNode,
  sessionReads,
  type SessionReads,
  type SessionReadsBrokenRule,
  type SessionReadsRequest,
} from './protocol.ts';

/** What each user did, and which posts the answering replica had. */
function sessionsOf(world: World<SessionReads>): readonly SessionEvent[] {
  const events = toRecordedEvents<SessionReads, SessionReadsRequest & { readonly sees?: readonly string[] }>(
    world,
    (request) => request,
    (request, { posts }) => ({ kind: 'ok', op: { ...request, sees: posts } }),
  );
  return events.flatMap(({ process, op }): SessionEvent[] => {
    const { sees } = op;
    if (sees === undefined) return [];
    return [op.kind === 'read' ? { process, kind: 'read', sees } : { process, kind: 'write', id: op.value, sees }];
  });
}

const violationOf = (world: World<SessionReads>, guarantee: SessionGuarantee) =>
  findSessionViolations(sessionsOf(world)).find((violation) => violation.guarantee === guarantee);

/** One of the session guarantees (Terry et al. 1994, §3). */
const guaranteeInvariant = (name: string, guarantee: SessionGuarantee): Invariant<World<SessionReads>> => ({
  name,
  violation: (world) => {
    const violation = violationOf(world, guarantee);
    return violation
      ? `a read does not show ${violation.missing}, which its user had ${guarantee === 'monotonicReads' ? 'read' : 'posted'} before`
      : null;
  },
});
const readYourWrites = guaranteeInvariant('Read your writes', 'readYourWrites');
const monotonicReads = guaranteeInvariant('Monotonic reads', 'monotonicReads');

/**
 * The world without questions and answers of operations that are over, and without logs that a follower already has,
 * because logs only grow.
 */
function withoutIdlePackets(world: World<SessionReads>): World<SessionReads> {
  return filterPackets(world, ({ from, to, message }) => {
    if (message.kind === 'post') return true;
    if (message.kind === 'log') return message.posts.length > (world.nodes[to]?.durable.posts.length ?? 0);
    const user = message.kind === 'read' ? from : to;
    return world.nodes[user]?.volatile?.open?.operation === message.operation;
  });
}

const brokenRules: Record<SessionReadsBrokenRule, string> = {
  tokenIgnoresOwnPosts: 'The token does not count what the user has posted.',
  tokenIgnoresReads: 'The token does not count what the user has read.',
};

export const sessionReadsEntry: CatalogEntry<SessionReads> = {
  id: 'session-reads',
  name: 'Reads from followers',
  source: 'Terry et al. 1994, Session Guarantees for Weakly Consistent Replicated Data, §3–4',
  brokenRules,
  notes: (world) => {
    const own = violationOf(world, 'readYourWrites');
    const seen = violationOf(world, 'monotonicReads');
    return [
      ...(own ? [`${own.missing} was posted, and then its author did not see it`] : []),
      ...(seen ? [`${seen.missing} was seen, and then gone from the next read`] : []),
    ];
  },
  observations: {
    /** Whether a read missed the user's own post. */
    ownPostMissed: (world) => readYourWrites.violation(world) !== null,
    /** Whether a read returned less than an earlier read of the same user. */
    timeRanBackwards: (world) => monotonicReads.violation(world) !== null,
    /** Followers whose log is shorter than the leader’s. */
    followersBehind: ({ nodes }) => {
      const posts = nodes[leaderNode]?.durable.posts.length ?? 0;
      return nodes.slice(1, 3).filter(({ durable }) => durable.posts.length < posts).length;
    },
    postsMade: ({ nodes }) => nodes[leaderNode]?.durable.posts.length ?? 0,
    readsAnswered: ({ history }) =>
      history.filter((event) => event.kind === 'returned' && event.response.kind === 'read').length,
  },
  example: (broken) => ({
    config: {
      protocol: sessionReads({ followers: 2, broken: broken as SessionReadsBrokenRule | undefined }),
      size: 5,
      budget: { ...noFaults, fires: 1 },
      requests: [[], [], [], [{ kind: 'post', value: 'x' }, { kind: 'read' }], [{ kind: 'read' }, { kind: 'read' }]],
      sheltered: [3, 4],
      comparesHistory: true,
    },
    timed: { link: { latency: [2, 10], loss: 0.1, duplication: 0.1 }, thinkTime: [5, 20] },
    withoutIdlePackets,
    invariants: [readYourWrites, monotonicReads],
    hasSettled: ({ requestsMade, waiting, nodes }) =>
      requestsMade[3] === 2 &&
      requestsMade[4] === 2 &&
      waiting.every((operation) => operation === null) &&
      nodes.slice(0, 3).every(({ durable }) => durable.posts.length === 1),
  }),
};
