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

/**
 * Converts the history for the session checker. Each completed request lists the posts that the responding replica had.
 */
function toSessionEvents(world: World<SessionReads>): readonly SessionEvent[] {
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

const findViolation = (world: World<SessionReads>, guarantee: SessionGuarantee) =>
  findSessionViolations(toSessionEvents(world)).find((violation) => violation.guarantee === guarantee);

/** Creates an invariant for one of the session guarantees (Terry et al. 1994, §3). */
const createGuaranteeInvariant = (name: string, guarantee: SessionGuarantee): Invariant<World<SessionReads>> => ({
  name,
  violation: (world) => {
    const violation = findViolation(world, guarantee);
    return violation
      ? `a read does not show ${violation.missing}, which its user had ${guarantee === 'monotonicReads' ? 'read' : 'posted'} before`
      : null;
  },
});
const readYourWrites = createGuaranteeInvariant('Read your writes', 'readYourWrites');
const monotonicReads = createGuaranteeInvariant('Monotonic reads', 'monotonicReads');

/**
 * Removes the reads and responses of operations that have finished. It also removes logs that the follower already has,
 * which is safe because logs only grow.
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
    const readYourWritesViolation = findViolation(world, 'readYourWrites');
    const monotonicReadsViolation = findViolation(world, 'monotonicReads');
    return [
      ...(readYourWritesViolation
        ? [`${readYourWritesViolation.missing} was posted, and then its author did not see it`]
        : []),
      ...(monotonicReadsViolation
        ? [`${monotonicReadsViolation.missing} was seen, and then gone from the next read`]
        : []),
    ];
  },
  observations: {
    /** Whether a read missed the user's own post. */
    ownPostMissed: (world) => readYourWrites.violation(world) !== null,
    /** Whether a read returned fewer posts than an earlier read by the same user. */
    timeRanBackwards: (world) => monotonicReads.violation(world) !== null,
    /** The number of followers whose log is shorter than the leader's. */
    followersBehind: ({ nodes }) => {
      const leaderPostCount = nodes[leaderNode]?.durable.posts.length ?? 0;
      // Nodes 1 and 2 are the followers.
      return nodes.slice(1, 3).filter(({ durable }) => durable.posts.length < leaderPostCount).length;
    },
    postsMade: ({ nodes }) => nodes[leaderNode]?.durable.posts.length ?? 0,
    readsAnswered: ({ history }) =>
      history.filter((event) => event.kind === 'returned' && event.response.kind === 'read').length,
  },
  example: (broken) => ({
    config: {
      protocol: sessionReads({ followers: 2, broken: broken as SessionReadsBrokenRule | undefined }),
      // The leader, two followers and two users.
      size: 5,
      budget: { ...noFaults, fires: 1 },
      requests: [[], [], [], [{ kind: 'post', value: 'x' }, { kind: 'read' }], [{ kind: 'read' }, { kind: 'read' }]],
      sheltered: [3, 4],
      comparesHistory: true,
    },
    timed: { link: { latency: [2, 10], loss: 0.1, duplication: 0.1 }, thinkTime: [5, 20] },
    withoutIdlePackets,
    invariants: [readYourWrites, monotonicReads],
    // Both users have had responses to their two requests, and all three replicas have the one post.
    hasSettled: ({ requestsMade, waiting, nodes }) =>
      requestsMade[3] === 2 &&
      requestsMade[4] === 2 &&
      waiting.every((operation) => operation === null) &&
      nodes.slice(0, 3).every(({ durable }) => durable.posts.length === 1),
  }),
};
