/** Every drill family. A course selects from these in its `drills.json`. */
import { appendEntries } from './families/append-entries.ts';
import { breakTheFailover } from './families/break-the-failover.ts';
import { breakTheRetry } from './families/break-the-retry.ts';
import { clearTheBacklog } from './families/clear-the-backlog.ts';
import { committedEntries } from './families/committed-entries.ts';
import { compareVectors } from './families/compare-vectors.ts';
import { countTheCharges } from './families/count-the-charges.ts';
import { electionWinners } from './families/election-winners.ts';
import { fencedWrite } from './families/fenced-write.ts';
import { findTheStaleRead } from './families/find-the-stale-read.ts';
import { fixTheFailover } from './families/fix-the-failover.ts';
import { fixTheLock } from './families/fix-the-lock.ts';
import { fixTheRetry } from './families/fix-the-retry.ts';
import { keepOneWrite } from './families/keep-one-write.ts';
import { linearizableReads } from './families/linearizable-reads.ts';
import { mergeTheCarts } from './families/merge-the-carts.ts';
import { mergedCounter } from './families/merged-counter.ts';
import { moveTheKeys } from './families/move-the-keys.ts';
import { orderByLamport } from './families/order-by-lamport.ts';
import { paxosValue } from './families/paxos-value.ts';
import { quorumFailures } from './families/quorum-failures.ts';
import { quorumLatency } from './families/quorum-latency.ts';
import { readDuringACut } from './families/read-during-a-cut.ts';
import { readInASession } from './families/read-in-a-session.ts';
import { reconcileThePods } from './families/reconcile-the-pods.ts';
import { suspectAServer } from './families/suspect-a-server.ts';
import { timeAPage } from './families/time-a-page.ts';
import { tuneTheQuorums } from './families/tune-the-quorums.ts';
import type { DrillFamily } from './family.ts';

export const drillFamilies: readonly DrillFamily[] = [
  appendEntries,
  breakTheFailover,
  breakTheRetry,
  clearTheBacklog,
  committedEntries,
  compareVectors,
  countTheCharges,
  electionWinners,
  fencedWrite,
  findTheStaleRead,
  fixTheFailover,
  fixTheLock,
  fixTheRetry,
  keepOneWrite,
  linearizableReads,
  mergeTheCarts,
  mergedCounter,
  moveTheKeys,
  orderByLamport,
  paxosValue,
  quorumFailures,
  quorumLatency,
  readDuringACut,
  readInASession,
  reconcileThePods,
  suspectAServer,
  timeAPage,
  tuneTheQuorums,
];
