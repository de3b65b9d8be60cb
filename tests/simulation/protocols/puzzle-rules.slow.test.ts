import { expect, it } from 'vitest';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { buildExample, type ExampleVariation } from '#simulation/protocols/kit/variation.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import { search } from '#simulation/simulator/search.ts';
import { systemOf } from '#simulation/simulator/system.ts';
import type { World } from '#simulation/simulator/world.ts';

/** Returns the value of the named observation in the current world. */
type Observe = (name: string) => number | boolean | string | undefined;
/**
 * A statement, the ID of its protocol, the changes to the protocol's example, a goal, and whether any run reaches that
 * goal.
 */
type Claim = readonly [
  claim: string,
  id: string,
  variation: ExampleVariation,
  goal: (observe: Observe) => boolean,
  isPossible: boolean,
];

const read = { kind: 'read' } as const;
const write = { kind: 'write', value: 'x' } as const;
/** Builds a goal that's met when the named observation is above zero. */
const hasAny =
  (name: string): Claim[3] =>
  (observe) =>
    Number(observe(name)) > 0;
const splitVariation = { requests: [[], [], [write], [read]], budget: { cuts: 1, drops: 0 } };
/** The requests of each node: three replicas make none, one client writes and the other reads. */
const ask = [[], [], [], [write], [read]];
const crashAndTwoTimers = { crashes: 1, fires: 2 };

/** The options and broken rules that puzzle goals depend on, and what each one makes possible or impossible. */
const claims: readonly Claim[] = [
  [
    'a customer that may retry once can send its request twice',
    'request-response',
    { options: { retries: 1 } },
    (observe) => observe('tries') === 2,
    true,
  ],
  [
    'a customer that may retry once never sends its request three times',
    'request-response',
    { options: { retries: 1 } },
    (observe) => observe('tries') === 3,
    false,
  ],
  [
    'without a crash, a customer is charged only once, even if the shop saves the key after the charge',
    'request-response',
    { options: { answersLater: false }, broken: 'keyNotSavedWithWork', budget: { crashes: 0 } },
    hasAny('operationsChargedTwice'),
    false,
  ],
  [
    'with a short timeout, a live node can be suspected',
    'heartbeats',
    { options: { timeout: 2 } },
    hasAny('wrongSuspicions'),
    true,
  ],
  [
    'with a timeout longer than any silence that delays can cause, no live node is suspected',
    'heartbeats',
    { options: { timeout: 4, delay: 1, horizon: 10 } },
    hasAny('wrongSuspicions'),
    false,
  ],
  [
    'if a heartbeat can take long, a live node can be suspected',
    'heartbeats',
    { options: { delay: 5 } },
    hasAny('wrongSuspicions'),
    true,
  ],
  [
    'physical clocks can put an effect before its cause',
    'clocks',
    { options: { kind: 'physical' } },
    hasAny('effectsBeforeCauses'),
    true,
  ],
  [
    'Lamport clocks never put an effect before its cause',
    'clocks',
    { options: { kind: 'lamport' } },
    hasAny('effectsNotAfterCauses'),
    false,
  ],
  [
    'vector clocks never invent an order for concurrent events',
    'clocks',
    { options: { kind: 'vector' } },
    hasAny('lies'),
    false,
  ],
  [
    'hybrid clocks never put an effect before its cause',
    'clocks',
    { options: { kind: 'hybrid' }, budget: { crashes: 0 } },
    hasAny('effectsNotAfterCauses'),
    false,
  ],
  [
    'a replica behind a cut link that may answer or refuse can answer',
    'split-link',
    { ...splitVariation, options: { alone: 'either' } },
    (observe) => observe('split') === true && Number(observe('laterReads')) > 0,
    true,
  ],
  [
    'a replica behind a cut link that may answer or refuse can refuse',
    'split-link',
    { ...splitVariation, options: { alone: 'either' } },
    hasAny('refusals'),
    true,
  ],
  [
    'a replica behind a cut link that must answer never refuses',
    'split-link',
    { ...splitVariation, options: { alone: 'answers' } },
    hasAny('refusals'),
    false,
  ],
  [
    'with R = 1 and W = 1, a read can be stale',
    'quorum-register',
    { options: { r: 1, w: 1, writesBack: false }, requests: ask },
    hasAny('staleReads'),
    true,
  ],
  [
    'with R = 2 and W = 2, no read is stale',
    'quorum-register',
    { options: { r: 2, w: 2, writesBack: false }, requests: ask },
    hasAny('staleReads'),
    false,
  ],
  [
    'without write-back, a later read can return an older value',
    'quorum-register',
    { options: { writesBack: false } },
    hasAny('readsGoneBack'),
    true,
  ],
  [
    'asynchronous replication can lose an acknowledged write',
    'primary-backup',
    { options: { mode: 'asynchronous' }, budget: crashAndTwoTimers },
    hasAny('acknowledgedWritesLost'),
    true,
  ],
  [
    'replication to a majority never loses an acknowledged write',
    'primary-backup',
    { options: { mode: 'quorum' }, budget: { crashes: 1, fires: 1 } },
    hasAny('acknowledgedWritesLost'),
    false,
  ],
  ['two proposers can each begin a ballot', 'paxos', {}, (observe) => Number(observe('ballotsBegun')) > 1, true],
  [
    'with a leader, there is only one ballot',
    'paxos',
    { options: { hasLeader: true } },
    (observe) => Number(observe('ballotsBegun')) > 1,
    false,
  ],
  [
    'two clients can believe that they hold the same lock',
    'lease-lock',
    {},
    (observe) => Number(observe('believedHolders')) > 1,
    true,
  ],
  [
    'a lease that lasts longer than the run is granted only once before anything is written',
    'lease-lock',
    { options: { duration: 9 }, budget: { fires: 3 } },
    (observe) => Number(observe('tokensLent')) > 1 && observe('stored') === 'nothing',
    false,
  ],
  [
    'a watcher that restarts from the current revision can miss a change',
    'etcd-watch',
    { broken: 'restartsFromNow' },
    (observe) => observe('changeMissed') === true,
    true,
  ],
  [
    'the key of a lock can disappear while its owner is still working',
    'etcd-lease',
    {},
    hasAny('ownersOfNothing'),
    true,
  ],
  [
    'releasing the lock wakes only one waiting client',
    'zookeeper',
    {},
    (observe) => Number(observe('wokenTogether')) > 1,
    false,
  ],
  [
    'releasing the lock can wake all waiting clients if they all watch the lock itself',
    'zookeeper',
    { broken: 'everyoneWatchesTheLock' },
    (observe) => Number(observe('wokenTogether')) > 1,
    true,
  ],
  [
    'if a client holds the lock at the start, two others can wait for it while it is the only holder',
    'zookeeper',
    { options: { holder: 3 }, requests: [[], ['lock'], ['lock'], []] },
    (observe) => observe('watchesSet') === 2 && observe('believedHolders') === 1,
    true,
  ],
  [
    'if the client that holds the lock at the start keeps it, nobody else gets the lock',
    'zookeeper',
    { options: { holder: 3 }, requests: [[], ['lock'], ['lock'], []], budget: { fires: 0 } },
    (observe) => Number(observe('believedHolders')) > 1,
    false,
  ],
  [
    'if all pods exist at the start, none is missing as long as none is lost',
    'kubernetes-replica-set',
    { options: { pods: 3 }, requests: [[]] },
    hasAny('missingPods'),
    false,
  ],
  [
    'db-0 can run twice after it was force-deleted',
    'kubernetes-stateful-set',
    { requests: [['force-delete']] },
    (observe) => Number(observe('runningCopies')) > 1,
    true,
  ],
  [
    'db-0 never runs twice if nobody force-deletes it',
    'kubernetes-stateful-set',
    { requests: [[]] },
    (observe) => Number(observe('runningCopies')) > 1,
    false,
  ],
  [
    'db-0 is not started again as long as nothing reports that it has stopped',
    'kubernetes-stateful-set',
    { requests: [[]], budget: { fires: 1 } },
    (observe) => Number(observe('lives')) > 1,
    false,
  ],
  [
    'the latest write can be lost if its writer had not seen the value that wins',
    'last-writer-wins',
    {},
    hasAny('laterWritesLost'),
    true,
  ],
  [
    'the latest write is never lost if its writer had seen the value that wins',
    'last-writer-wins',
    {},
    hasAny('laterWritesLostThoughSeen'),
    false,
  ],
  [
    'both replicas can hold the same two siblings',
    'version-vectors',
    {},
    (observe) => observe('replicasAgree') === true && Number(observe('siblings')) > 1,
    true,
  ],
  [
    'an element that is added back to a 2P-Set is lost',
    'two-phase-set',
    { requests: [['add', 'remove', 'add'].map((kind) => ({ kind, element: 'milk' })), []] },
    hasAny('elementsLost'),
    true,
  ],
  ['an element that is added back to an OR-Set is not lost', 'or-set', {}, hasAny('elementsLost'), false],
  [
    'replicas can disagree if a duplicated increment counts twice',
    'operation-counter',
    { broken: 'duplicatesCount' },
    hasAny('disagreeingReplicas'),
    true,
  ],
  [
    'replicas of a G-Counter never disagree, because they keep the greater number',
    'g-counter',
    {},
    hasAny('disagreeingReplicas'),
    false,
  ],
  [
    'a participant can be stuck while its coordinator is down',
    'two-phase-commit',
    {},
    hasAny('stuckParticipants'),
    true,
  ],
  [
    'participants of a two-phase commit never decide differently',
    'two-phase-commit',
    {},
    (observe) => observe('disagreement') === true,
    false,
  ],
  [
    'two servers can lead at the same moment',
    'raft',
    { requests: [] },
    (observe) => Number(observe('leaders')) > 1,
    true,
  ],
  [
    'two servers never lead in the same term',
    'raft',
    { requests: [] },
    (observe) => Number(observe('leadersInOneTerm')) > 1,
    false,
  ],
];

it.each(claims)('%s (%s)', async (_, id, variation, goal, isPossible) => {
  const entry = await protocolCatalog[id]?.();
  const exampleResult = entry && buildExample(entry, variation);
  if (!exampleResult?.ok) throw new Error(JSON.stringify(exampleResult));
  const { config, within, withoutIdlePackets } = exampleResult.value;
  const isGoal = (world: World<AnyProtocol>) => goal((name) => entry?.observations?.[name]?.(world));
  const result = search(systemOf(config, within), isGoal, {
    limit: 50_000,
    ...(withoutIdlePackets && { representative: withoutIdlePackets }),
  });
  expect(result.kind).toBe(isPossible ? 'found' : 'impossible');
});
