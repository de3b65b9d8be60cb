/**
 * The question that an exhaustive search answers for each protocol: can its main invariant be violated? The questions
 * aren't in the protocols' own folders, because the page shows them before it loads any protocol.
 */
const questionsByProtocol: Readonly<Record<string, string>> = {
  'busy-server': 'Can the shop waste work on a customer who has left?',
  clocks: 'Can an effect be sorted before its cause?',
  'etcd-watch': 'Can a client that is up to date miss the latest value?',
  gossip: 'Can the rumour die before everyone has heard it?',
  heartbeats: 'Can a live node be suspected?',
  'kubernetes-lease': 'Can two copies win the same takeover?',
  'kubernetes-replica-set': 'Can there be one pod too many?',
  'last-writer-wins': 'Can a write lose to a value that its writer had already read?',
  'lease-lock': 'Can a late write land after a newer one?',
  'or-set': 'Can two copies differ after the same updates?',
  outbox: 'Can an order be forgotten, or packed twice?',
  paxos: 'Can two different values be chosen?',
  'primary-backup': 'Can an acknowledged write be lost?',
  'quorum-register': 'Can a read return an out-of-date value?',
  raft: 'Can a committed entry be lost?',
  'request-response': 'Can the customer be charged twice?',
  'shared-text': 'Can two copies differ after the same changes?',
  'split-link': 'Can a read return an out-of-date value?',
  'two-phase-commit': 'Can one commit while another aborts?',
  'two-phase-set': 'Can two copies differ after the same updates?',
  'two-versions': 'Can a change be lost after it was saved?',
  'version-vectors': 'Can a write be lost before anyone has read it?',
};

/** Returns a protocol's question, or a generic one if it doesn't have its own. */
export const getProofQuestionText = (protocol: string): string =>
  questionsByProtocol[protocol] ?? 'Can another order of events break a rule?';
