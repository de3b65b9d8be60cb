/**
 * A failure detector. Nodes send each other heartbeats, and each suspects any peer that it hasn't heard from for a full
 * timeout on its own clock. A node can't tell a slow peer from a dead one. The model leaves out membership, gossip, and
 * detectors that compute a degree of suspicion (phi-accrual).
 */
import { assert } from '#base/assert.ts';
import { otherNodes } from '#simulation/protocols/kit/families/node-lists.ts';
import { send, setTimer } from '#simulation/simulator/effects.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import type { NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { NodeId, Protocol } from '#simulation/simulator/protocol.ts';

export interface HeartbeatsOptions {
  /** How many ticks of silence it takes for a node to suspect a peer. */
  readonly timeout: number;
  /** Nodes that only watch others, and send no heartbeats. */
  readonly silentNodes?: readonly NodeId[];
  /** Whether the timeout grows by one tick after each wrong suspicion (Chandra & Toueg 1996, figure 10). */
  readonly adaptsTimeout?: boolean;
  readonly broken?: HeartbeatsBrokenRule | undefined;
}
export type HeartbeatsBrokenRule = 'heartbeatDoesNotRestartTheWait' | 'suspicionIsForever';

/** `sentAt` is a time on the sender's clock. The protocol never reads it, but `createDelayBound` does. */
type Heartbeat = { readonly kind: 'heartbeat'; readonly sentAt: number };
/** Both timers fire once per tick: `heartbeat` sends heartbeats, and `watch` checks for peers that have timed out. */
type HeartbeatsTimer = 'heartbeat' | 'watch';

export interface WatchedNode {
  readonly peer: NodeId;
  /** When the last heartbeat arrived, on the watcher's clock. It starts as the time at which the watcher booted. */
  readonly heardAt: number;
  /** In ticks. It's stored per peer, because `adaptsTimeout` can raise it. */
  readonly timeout: number;
  readonly isSuspected: boolean;
}
export interface HeartbeatsVolatile {
  /** When the node last sent heartbeats, on its own clock, or `null` if it only watches. */
  readonly sentAt: number | null;
  readonly watched: readonly WatchedNode[];
}
export type Heartbeats = Protocol<null, HeartbeatsVolatile, Heartbeat, HeartbeatsTimer, null, null>;

/**
 * The eventually perfect failure detector (◇P) of Chandra and Toueg, built with timeouts. It withdraws wrong
 * suspicions, and with `adaptsTimeout` it eventually stops making them.
 */
export function heartbeats({
  timeout,
  silentNodes = [],
  adaptsTimeout = false,
  broken,
}: HeartbeatsOptions): Heartbeats {
  const watchTimer = setTimer('watch', 1);
  const sendHeartbeats = (self: NodeId, size: number, clock: number) => [
    ...otherNodes(self, size).map((to) => send(to, { kind: 'heartbeat', sentAt: clock })),
    setTimer('heartbeat', 1),
  ];

  /**
   * Updates a watched node after its heartbeat arrives. Unless a rule is disabled, this restarts the timeout and
   * withdraws any suspicion.
   */
  const recordHeartbeat = (node: WatchedNode, clock: number): WatchedNode => ({
    peer: node.peer,
    heardAt: broken === 'heartbeatDoesNotRestartTheWait' ? node.heardAt : clock,
    timeout: adaptsTimeout && node.isSuspected ? node.timeout + 1 : node.timeout,
    isSuspected: node.isSuspected && broken === 'suspicionIsForever',
  });

  return {
    name: 'Heartbeats',
    newDisk: () => null,
    boot: (_, { self, size, clock }) => {
      const isSender = !silentNodes.includes(self);
      const peers = otherNodes(self, size).filter((peer) => !silentNodes.includes(peer));
      const watched = peers.map((peer) => ({ peer, heardAt: clock, timeout, isSuspected: false }));
      return {
        volatile: { sentAt: isSender ? clock : null, watched },
        effects: [...(isSender ? sendHeartbeats(self, size, clock) : []), watchTimer],
      };
    },
    step: (durable, volatile, event, { self, size, clock }) => {
      if (event.kind === 'timer' && event.timer === 'heartbeat') {
        return { durable, volatile: { ...volatile, sentAt: clock }, effects: sendHeartbeats(self, size, clock) };
      }
      if (event.kind === 'timer') {
        const watched = volatile.watched.map((node) => ({
          ...node,
          isSuspected: node.isSuspected || clock - node.heardAt >= node.timeout,
        }));
        return { durable, volatile: { ...volatile, watched }, effects: [watchTimer] };
      }
      assert(event.kind === 'message', 'nobody asks a failure detector');
      const watched = volatile.watched.map((node) => (node.peer === event.from ? recordHeartbeat(node, clock) : node));
      return { durable, volatile: { ...volatile, watched }, effects: [] };
    },
    labels: {
      message: () => 'Heartbeat',
      describeMessage: ({ sentAt }) => ({ brief: 'heartbeat', noun: `heartbeat from tick ${sentAt}` }),
      messageOnBoard: ({ sentAt }) => `heartbeat, tick ${sentAt}`,
      timer: (timer) => (timer === 'heartbeat' ? 'heartbeat timer' : 'watch timer'),
      timerSentence: (timer, node) =>
        `${node} ${timer === 'heartbeat' ? 'sends a heartbeat' : 'checks for missing heartbeats'}`,
      request: () => '',
      requestSentence: () => '',
      response: () => '',
      role: (_, { watched }) => {
        const suspects = watched.filter(({ isSuspected }) => isSuspected).map(({ peer }) => nodeLetter(peer));
        return suspects.length === 0 ? null : `suspects ${suspects.join(', ')}`;
      },
      summary: (_, volatile) => (volatile === null ? {} : summariseNode(volatile)),
    },
  };
}

function summariseNode({ sentAt, watched }: HeartbeatsVolatile): NodeSummary {
  const suspects = watched.filter(({ isSuspected }) => isSuspected).map(({ peer }) => nodeLetter(peer));
  const trustedPeers = watched.filter(({ isSuspected }) => !isSuspected);
  return {
    facts: [
      ...(sentAt === null ? [] : [{ name: 'last sent at', value: `${sentAt}` }]),
      ...(watched.length === 0 ? [] : [{ name: 'suspects', value: suspects.join(' ') || 'nobody' }]),
    ],
    ...(trustedPeers.length > 0 && {
      row: {
        // Each cell shows when, on the watcher's clock, it will suspect that peer unless another heartbeat arrives.
        name: 'waits for',
        cells: trustedPeers.map(({ peer, heardAt, timeout }) => ({
          text: `${nodeLetter(peer)} until ${heardAt + timeout}`,
        })),
      },
    }),
  };
}
