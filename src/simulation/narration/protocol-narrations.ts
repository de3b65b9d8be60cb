import type { ProtocolWords } from './move-narration.ts';
import { busyServerWords } from './protocols/busy-server.ts';
import { clocksWords } from './protocols/clocks.ts';
import {
  gCounterWords,
  operationCounterWords,
  orSetWords,
  pnCounterWords,
  sharedTextWords,
  twoPhaseSetWords,
} from './protocols/crdts.ts';
import { etcdLeaseWords } from './protocols/etcd-lease.ts';
import { etcdWatchWords } from './protocols/etcd-watch.ts';
import { gossipWords } from './protocols/gossip.ts';
import { heartbeatsWords } from './protocols/heartbeats.ts';
import { leaseElectionWords } from './protocols/kubernetes-lease.ts';
import { replicaSetWords } from './protocols/kubernetes-replica-set.ts';
import { statefulSetWords } from './protocols/kubernetes-stateful-set.ts';
import { lastWriterWinsWords } from './protocols/last-writer-wins.ts';
import { leaseLockWords } from './protocols/lease-lock.ts';
import { outboxWords } from './protocols/outbox.ts';
import { paxosWords } from './protocols/paxos.ts';
import { primaryBackupWords } from './protocols/primary-backup.ts';
import { quorumRegisterWords } from './protocols/quorum-register.ts';
import { raftWords } from './protocols/raft.ts';
import { requestResponseWords } from './protocols/request-response.ts';
import { sessionReadsWords } from './protocols/session-reads.ts';
import { splitLinkWords } from './protocols/split-link.ts';
import { twoPhaseCommitWords } from './protocols/two-phase-commit.ts';
import { twoVersionsWords } from './protocols/two-versions.ts';
import { versionVectorsWords } from './protocols/version-vectors.ts';
import { zooKeeperWords } from './protocols/zookeeper.ts';

/** The words of each protocol, by its id in the catalog. A protocol without any is told by the sentences of its moves. */
export const protocolWords: Readonly<Record<string, ProtocolWords>> = {
  'request-response': requestResponseWords,
  outbox: outboxWords,
  'two-versions': twoVersionsWords,
  'busy-server': busyServerWords,
  heartbeats: heartbeatsWords,
  clocks: clocksWords,
  'split-link': splitLinkWords,
  'quorum-register': quorumRegisterWords,
  'primary-backup': primaryBackupWords,
  raft: raftWords,
  paxos: paxosWords,
  'two-phase-commit': twoPhaseCommitWords,
  'lease-lock': leaseLockWords,
  'etcd-watch': etcdWatchWords,
  'etcd-lease': etcdLeaseWords,
  zookeeper: zooKeeperWords,
  'kubernetes-replica-set': replicaSetWords,
  'kubernetes-stateful-set': statefulSetWords,
  'kubernetes-lease': leaseElectionWords,
  'last-writer-wins': lastWriterWinsWords,
  'session-reads': sessionReadsWords,
  'version-vectors': versionVectorsWords,
  gossip: gossipWords,
  'g-counter': gCounterWords,
  'pn-counter': pnCounterWords,
  'two-phase-set': twoPhaseSetWords,
  'or-set': orSetWords,
  'shared-text': sharedTextWords,
  'operation-counter': operationCounterWords,
};
