/** The results that the tests in this folder expect from a protocol. */
interface Expectations {
  /**
   * The goal that every run eventually achieves, such as "answers every call". It becomes a test title, so it has to
   * complete a sentence whose subject is the protocol.
   */
  readonly promise: string;
  /** The deadline for achieving that goal, in the example's own time units. */
  readonly settlesBy: number;
  /**
   * Broken rules that only cause harm in runs that are too long for a search. The protocol's own test plays such a run
   * instead.
   */
  readonly rulesNotSearched?: readonly string[];
}

const expectations: Readonly<Record<string, Expectations>> = {
  'busy-server': {
    promise: 'has answered every customer, or has lost them for good',
    settlesBy: 40,
  },
  clocks: {
    promise: 'has stamped and delivered every message',
    settlesBy: 120,
  },
  'etcd-lease': {
    promise: 'answers both clients, one of which was paused past its lease',
    settlesBy: 300,
  },
  'etcd-watch': {
    promise: 'sees the last value, though a fifth of all packets is lost',
    settlesBy: 150,
  },
  'g-counter': {
    promise: 'agrees everywhere, though a fifth of all packets is lost',
    settlesBy: 200,
  },
  gossip: {
    promise: 'has reached everybody within twenty rounds, though a fifth of all packets is lost',
    settlesBy: 200,
  },
  heartbeats: {
    promise: 'suspects crashed nodes and no others',
    settlesBy: 40,
  },
  'kubernetes-lease': {
    promise: 'has one acting leader, whoever was paused before',
    settlesBy: 100,
  },
  'kubernetes-replica-set': {
    // Messages keep being lost until the end of this run. A cache that missed a change has to wait until it can fetch
    // the full list, and one attempt in three fails.
    promise: 'has three pods and knows it, though a fifth of all packets is lost',
    settlesBy: 800,
  },
  'kubernetes-stateful-set': {
    promise: 'runs db-0 once, after a cut is healed and a machine is back',
    settlesBy: 500,
  },
  'last-writer-wins': {
    promise: 'agrees, with clocks at half and at double speed',
    settlesBy: 200,
  },
  'lease-lock': {
    promise: 'has answered both clients, 8 seconds after a pause that outlasted a lease',
    settlesBy: 14,
  },
  'operation-counter': {
    promise: 'agrees everywhere, though a fifth of all packets is lost',
    settlesBy: 200,
  },
  'or-set': {
    promise: 'agrees everywhere, though a fifth of all packets is lost',
    settlesBy: 200,
  },
  outbox: {
    promise: 'has the order packed once, although the shop crashes and a tenth of all packets is lost',
    settlesBy: 300,
  },
  paxos: {
    promise: 'has told both clients a value, 640 ms after the last fault',
    settlesBy: 800,
  },
  'pn-counter': {
    promise: 'agrees everywhere, though a fifth of all packets is lost',
    settlesBy: 200,
  },
  'primary-backup': {
    promise: 'acknowledges the write although the primary crashes',
    settlesBy: 2_000,
  },
  'quorum-register': {
    promise: 'answers everything over a lossy network',
    settlesBy: 2_000,
  },
  raft: {
    promise: 'has one leader, one log and an answer, 2 seconds after the last fault',
    settlesBy: 3_300,
    rulesNotSearched: ['commitsOldTerms'],
  },
  'request-response': {
    promise: 'answers every call, or says that it cannot know',
    settlesBy: 120,
  },
  'session-reads': {
    promise: 'answers both users, and has the post everywhere, though a tenth of all packets is lost',
    settlesBy: 500,
  },
  'shared-text': {
    promise: 'agrees everywhere, though a fifth of all packets is lost',
    settlesBy: 200,
  },
  'split-link': {
    promise: 'leaves no client waiting once the link is healed',
    settlesBy: 300,
  },
  'two-phase-commit': {
    promise: 'has decided everywhere, 800 ms after the coordinator is back',
    settlesBy: 1_200,
  },
  'two-phase-set': {
    promise: 'agrees everywhere, though a fifth of all packets is lost',
    settlesBy: 200,
  },
  'two-versions': {
    promise: 'saves the changes of both versions, though a tenth of all packets is lost',
    settlesBy: 600,
  },
  'version-vectors': {
    promise: 'agrees everywhere, though a fifth of all packets is lost',
    settlesBy: 200,
  },
  zookeeper: {
    promise: 'answers all three, one of which was paused past its session',
    settlesBy: 400,
  },
};

export function getExpectations(id: string): Expectations {
  const protocolExpectations = expectations[id];
  if (!protocolExpectations) {
    throw new Error(`Say in tests/simulation/protocols/every/expectations.ts what every run of ${id} must achieve.`);
  }
  return protocolExpectations;
}
