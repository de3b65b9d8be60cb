/** The lab guide for each protocol in the catalogue, by protocol ID. `LabGuide` in `guide.ts` explains the keys. */
import { isDeepEqual } from '#base/deep-equal.ts';
import { describeLogChange } from '#simulation/protocols/kit/families/log-change.ts';
import type { Heartbeats } from '#simulation/protocols/heartbeats/protocol.ts';
import { lockServiceNode, storeNode, type LeaseLock } from '#simulation/protocols/lease-lock/protocol.ts';
import { etcdLeaseNode } from '#simulation/protocols/etcd-lease/protocol.ts';
import type { Paxos } from '#simulation/protocols/paxos/messages.ts';
import { zooKeeperNode } from '#simulation/protocols/zookeeper/protocol.ts';
import type { LabGuide } from './guide.ts';
import { raftGuide } from './raft-guide.ts';

/** A protocol without a guide gets the `holdings` picture, which shows each node's state. */
export const getLabGuide = (protocol: string): LabGuide => guides[protocol] ?? { picture: 'holdings' };

const independentReplicaEffects = {
  size: 'Each replica responds on its own, so the number of replicas only decides how many an update has to reach.',
};

const counterGuide: LabGuide = {
  picture: 'replicas',
  about: 'Each replica counts independently, and periodically sends its whole state to the others.',
  effects: independentReplicaEffects,
  columns: { value: 'value' },
  kinds: { state: 'sync' },
};
const setGuide: LabGuide = {
  picture: 'replicas',
  about: 'Each replica can be edited independently, and periodically sends its whole state to the others.',
  effects: independentReplicaEffects,
  kinds: { state: 'sync' },
};

const guides: Readonly<Record<string, LabGuide>> = {
  raft: raftGuide,
  'request-response': {
    picture: 'holdings',
    about: 'A customer pays a shop over a network that can lose the request or the response.',
    effects: {
      retries: 'The number of retries only matters if none of a payment’s earlier attempts gets a response.',
      answersLater: 'The second step only matters if the shop crashes or pauses between the charge and the response.',
    },
    kinds: { pay: 'question' },
  },
  outbox: {
    picture: 'holdings',
    about: 'A shop stores each order, and has to tell a warehouse about it through a queue.',
    kinds: { stored: 'answer', done: 'answer' },
  },
  'two-versions': {
    picture: 'holdings',
    about: 'An old and a new version of a service read and write the same order in one database.',
    kinds: { read: 'question', order: 'answer', written: 'answer', refused: 'refusal' },
  },
  'busy-server': {
    picture: 'holdings',
    about: 'A shop serves one request at a time, and customers who wait too long try again.',
    effects: {
      work: 'Processing time only matters if it decides whether a response arrives before the customer gives up.',
      patience: 'Patience only matters if a response takes longer than a customer waits.',
      retries: 'The number of retries only matters if none of a customer’s earlier attempts gets a response.',
      size: 'An extra customer only affects the customers queued behind them.',
    },
    kinds: { ask: 'question', answer: 'answer' },
  },
  heartbeats: {
    picture: 'leases',
    about: 'B sends heartbeats, and A suspects B if it goes too long without one. Tap B to crash or pause it.',
    effects: {
      timeout: 'The timeout only matters if a silence lasts longer than the shorter of the two timeouts.',
    },
    kinds: { heartbeat: 'routine' },
    bars: {
      span: 30,
      label: ({ volatile }) => {
        if (volatile === null) return undefined;
        if (volatile.sentAt !== null) return 'sends heartbeats';
        // `undefined` falls back to the node's role.
        return volatile.watched.some(({ isSuspected }) => isSuspected) ? undefined : 'suspects nobody';
      },
    },
    deadline: ({ volatile, clock }) => {
      const peer = volatile?.watched[0];
      return peer ? { name: 'timeout', left: peer.heardAt + peer.timeout - clock, of: peer.timeout } : null;
    },
  } satisfies LabGuide<Heartbeats>,
  clocks: {
    picture: 'holdings',
    about: 'Each node stamps its events with a clock, and its messages carry those timestamps.',
  },
  'split-link': {
    picture: 'replicas',
    about: 'Two replicas hold one value, and each has its own client. Cut the link between them to see who is served.',
    columns: { value: 'holds', detail: 'version' },
  },
  'quorum-register': {
    picture: 'replicas',
    about: 'Clients send each read and write to the replicas, and continue as soon as enough have responded.',
    effects: {
      r: 'R only decides how many responses a read waits for, which matters when replicas are silent or behind.',
      w: 'W only decides how many responses a write waits for, because the write is sent to every replica anyway.',
      standIns: 'Fallback nodes only accept a write when a replica doesn’t respond in time.',
      writesBack: 'Writing back only matters if a read finds a value that some replicas don’t have yet.',
      asksVersion: 'Asking for the version only matters if another client has written a newer one.',
      size: 'The number of replicas only matters if a fault leaves one cluster with enough responses and the other without.',
    },
    columns: { value: 'holds', detail: 'version' },
  },
  'primary-backup': {
    picture: 'logs',
    about: 'A primary handles all writes, and replicates its log to the backups.',
    kinds: { replicate: 'sync', replicated: 'routine' },
    messageLabels: { stored: 'ok' },
    change: ({ durable: before }, { durable: after }) =>
      isDeepEqual(before.log, after.log) ? null : describeLogChange(before.log, after.log, ({ value }) => value),
  },
  paxos: {
    picture: 'replicas',
    about: 'Several nodes propose values, and they have to agree on just one.',
    effects: {
      hasLeader: 'A single proposer only helps when several nodes would otherwise interrupt each other’s ballots.',
      size: 'Cluster size only matters if a fault leaves one cluster with a majority and the other without.',
    },
    columns: { detail: 'promised', state: 'accepted' },
    extraColumn: { heading: 'learned', getValue: ({ volatile }) => volatile?.chosen ?? undefined },
  } satisfies LabGuide<Paxos>,
  'two-phase-commit': {
    picture: 'replicas',
    about: 'A coordinator asks the participants for their votes, and then tells them to commit or to abort.',
    columns: { detail: 'voted', state: 'outcome' },
  },
  'lease-lock': {
    picture: 'leases',
    about: 'Clients take turns holding a lock that expires, and write to a store while they believe they hold it.',
    effects: {
      duration: 'The lease duration only decides when the lock is taken from a holder that hasn’t released it.',
    },
    kinds: { Acquire: 'routine' },
    bars: {
      span: 8,
      // The lock service shows the lease's holder, the store shows its value, and a client shows its token while it
      // believes that it holds the lock.
      label: ({ durable: { lease, written }, volatile, clock }, self, names) => {
        if (self === lockServiceNode) return lease && `granted to ${names[lease.client]}`;
        if (self === storeNode) return written?.value ?? null;
        const isHolding = volatile?.phase === 'writing' || (volatile?.phase === 'holding' && clock < volatile.ends);
        return isHolding ? `token ${volatile.token}` : null;
      },
    },
    deadline: ({ durable, volatile, clock }, { duration }) => {
      const hasLease = volatile?.phase === 'holding' || volatile?.phase === 'writing';
      const leaseEnd = hasLease ? volatile.ends : durable.lease?.ends;
      return leaseEnd === undefined ? null : { name: 'lease', left: leaseEnd - clock, of: Number(duration) };
    },
  } satisfies LabGuide<LeaseLock>,
  'etcd-watch': {
    picture: 'holdings',
    about: 'Clients write a key, and a watcher follows its changes while etcd compacts its history.',
    kinds: {
      watch: 'routine',
      events: ({ message }) => (message.puts.length > 0 ? 'data' : 'routine'),
    },
  },
  'etcd-lease': {
    picture: 'leases',
    about: 'Clients compete for a lock in etcd, which lasts for as long as its holder renews a lease.',
    kinds: {
      lock: 'routine',
      'keep-alive': 'routine',
    },
    bars: {
      span: 100,
      // etcd shows the lock's owner, and the clients fall back to their roles.
      label: ({ durable: { lock } }, self, names) =>
        self === etcdLeaseNode ? (names[lock?.owner] ?? null) : undefined,
    },
  },
  zookeeper: {
    picture: 'leases',
    about: 'Each client that wants the lock creates a numbered node, and the lowest number holds the lock.',
    effects: {
      holder: 'The first holder only decides who is at the front of the queue at the start.',
    },
    kinds: {
      ping: 'routine',
      wait: 'routine',
      isFirst: ({ message }) => (message.isFirst ? 'answer' : 'routine'),
    },
    bars: {
      span: 100,
      // ZooKeeper shows the owner of the first node in the queue, and the clients fall back to their roles.
      label: ({ durable: { locks } }, self, names) =>
        self === zooKeeperNode ? (names[locks[0]?.owner] ?? null) : undefined,
    },
  },
  'kubernetes-replica-set': {
    picture: 'holdings',
    about: 'A controller replaces missing pods, but it sees them only through a cache that lags behind.',
    effects: {
      pods: 'The controller only compares the actual pods with the desired number, however many it starts with.',
    },
    kinds: {
      read: 'routine',
      cached: 'routine',
      list: 'routine',
      listed: 'routine',
    },
  },
  'kubernetes-stateful-set': {
    picture: 'leases',
    about: 'The control plane has to keep the pod db-0 running, and never on two nodes at once.',
    kinds: { heartbeat: 'routine', pods: 'routine' },
    bars: { span: 160 },
  },
  'kubernetes-lease': {
    picture: 'leases',
    about: 'Copies of a controller compete for one Lease, and the winner is leader for as long as it renews it.',
    kinds: {
      get: 'routine',
      lease: 'routine',
      put: 'routine',
      'put-done': ({ message }) => (message.status === 200 ? 'routine' : 'refusal'),
    },
    bars: { span: 60 },
  },
  'last-writer-wins': {
    picture: 'replicas',
    about: 'Every replica accepts writes and timestamps them, and the timestamps resolve conflicts.',
    columns: { value: 'value', detail: 'timestamp' },
    kinds: { copy: 'sync' },
  },
  'session-reads': {
    picture: 'logs',
    about: 'Ann and Ben read from followers, which might not have the latest post yet.',
    kinds: { log: 'sync' },
  },
  'version-vectors': {
    picture: 'replicas',
    about: 'Users write one key on different replicas, which have to tell overwritten values from concurrent ones.',
    columns: { detail: 'has seen' },
    kinds: { siblings: 'sync' },
  },
  'g-counter': counterGuide,
  'pn-counter': counterGuide,
  'two-phase-set': setGuide,
  'or-set': setGuide,
  'shared-text': setGuide,
  'operation-counter': {
    picture: 'replicas',
    about: 'Each replica applies an increment immediately, and then sends that increment to the other replica.',
    columns: { value: 'value' },
  },
  gossip: {
    picture: 'replicas',
    about: 'One node knows a rumour, and every node that hears it passes it on to others.',
    effects: {
      size: 'The number of nodes only decides how many have to be told, and so how long the rumour takes to spread.',
    },
    columns: { state: 'the rumour', detail: 'spreads it' },
    kinds: { rumour: 'sync', known: 'routine' },
  },
};
