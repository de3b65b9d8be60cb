import { expect, it } from 'vitest';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { buildExample, type ExampleVariation } from '#simulation/protocols/kit/variation.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import { search } from '#simulation/simulator/search.ts';
import { systemOf } from '#simulation/simulator/system.ts';
import type { World } from '#simulation/simulator/world.ts';

/** Looks up what a world shows by the name of the observation. */
type Sees = (name: string) => number | boolean | string | undefined;
type Rule = readonly [
  claim: string,
  id: string,
  variation: ExampleVariation,
  goal: (sees: Sees) => boolean,
  isPossible: boolean,
];

const read = { kind: 'read' } as const;
const write = { kind: 'write', value: 'x' } as const;
const some =
  (name: string): Rule[3] =>
  (sees) =>
    Number(sees(name)) > 0;
const apart = { requests: [[], [], [write], [read]], budget: { cuts: 1, drops: 0 } };
const ask = [[], [], [], [write], [read]];
const threeFaults = { crashes: 1, fires: 2 };

/** The options and missing rules that the goals of puzzles depend on, with what each makes possible or impossible. */
const rules: readonly Rule[] = [
  [
    'a customer that may retry once can send its request twice',
    'request-response',
    { options: { retries: 1 } },
    (sees) => sees('tries') === 2,
    true,
  ],
  [
    'a customer that may retry once never sends its request three times',
    'request-response',
    { options: { retries: 1 } },
    (sees) => sees('tries') === 3,
    false,
  ],
  [
    'without a crash, a customer is charged only once, even if the shop saves the key after the charge',
    'request-response',
    { options: { answersLater: false }, broken: 'keyNotSavedWithWork', budget: { crashes: 0 } },
    some('operationsChargedTwice'),
    false,
  ],
  [
    'with a short timeout, a live node can be suspected',
    'heartbeats',
    { options: { timeout: 2 } },
    some('wrongSuspicions'),
    true,
  ],
  [
    'with a timeout longer than any silence that delays can cause, no live node is suspected',
    'heartbeats',
    { options: { timeout: 4, delay: 1, horizon: 10 } },
    some('wrongSuspicions'),
    false,
  ],
  [
    'if a heartbeat can take long, a live node can be suspected',
    'heartbeats',
    { options: { delay: 5 } },
    some('wrongSuspicions'),
    true,
  ],
  [
    'physical clocks can put an effect before its cause',
    'clocks',
    { options: { kind: 'physical' } },
    some('effectsBeforeCauses'),
    true,
  ],
  [
    'Lamport clocks never put an effect before its cause',
    'clocks',
    { options: { kind: 'lamport' } },
    some('effectsNotAfterCauses'),
    false,
  ],
  [
    'vector clocks never invent an order for concurrent events',
    'clocks',
    { options: { kind: 'vector' } },
    some('lies'),
    false,
  ],
  [
    'hybrid clocks never put an effect before its cause',
    'clocks',
    { options: { kind: 'hybrid' }, budget: { crashes: 0 } },
    some('effectsNotAfterCauses'),
    false,
  ],
  [
    'a replica behind a cut link that may answer or refuse can answer',
    'split-link',
    { ...apart, options: { alone: 'either' } },
    (sees) => sees('split') === true && Number(sees('laterReads')) > 0,
    true,
  ],
  [
    'a replica behind a cut link that may answer or refuse can refuse',
    'split-link',
    { ...apart, options: { alone: 'either' } },
    some('refusals'),
    true,
  ],
  [
    'a replica behind a cut link that must answer never refuses',
    'split-link',
    { ...apart, options: { alone: 'answers' } },
    some('refusals'),
    false,
  ],
  [
    'with R = 1 and W = 1, a read can be stale',
    'quorum-register',
    { options: { r: 1, w: 1, writesBack: false }, requests: ask },
    some('staleReads'),
    true,
  ],
  [
    'with R = 2 and W = 2, no read is stale',
    'quorum-register',
    { options: { r: 2, w: 2, writesBack: false }, requests: ask },
    some('staleReads'),
    false,
  ],
  [
    'without write-back, a later read can return an older value',
    'quorum-register',
    { options: { writesBack: false } },
    some('readsGoneBack'),
    true,
  ],
  [
    'asynchronous replication can lose an acknowledged write',
    'primary-backup',
    { options: { mode: 'asynchronous' }, budget: threeFaults },
    some('acknowledgedWritesLost'),
    true,
  ],
  [
    'replication to a majority never loses an acknowledged write',
    'primary-backup',
    { options: { mode: 'quorum' }, budget: { crashes: 1, fires: 1 } },
    some('acknowledgedWritesLost'),
    false,
  ],
  ['two proposers can each begin a ballot', 'paxos', {}, (sees) => Number(sees('ballotsBegun')) > 1, true],
  [
    'with a leader, there is only one ballot',
    'paxos',
    { options: { hasLeader: true } },
    (sees) => Number(sees('ballotsBegun')) > 1,
    false,
  ],
  [
    'two clients can believe that they hold the same lock',
    'lease-lock',
    {},
    (sees) => Number(sees('believedHolders')) > 1,
    true,
  ],
  [
    'a lease that lasts longer than the run is granted only once before anything is written',
    'lease-lock',
    { options: { duration: 9 }, budget: { fires: 3 } },
    (sees) => Number(sees('tokensLent')) > 1 && sees('stored') === 'nothing',
    false,
  ],
  [
    'a watcher that restarts from the current revision can miss a change',
    'etcd-watch',
    { broken: 'restartsFromNow' },
    (sees) => sees('changeMissed') === true,
    true,
  ],
  ['the key of a lock can disappear while its owner is still working', 'etcd-lease', {}, some('ownersOfNothing'), true],
  [
    'releasing the lock wakes only one waiting client',
    'zookeeper',
    {},
    (sees) => Number(sees('wokenTogether')) > 1,
    false,
  ],
  [
    'releasing the lock can wake all waiting clients if they all watch the lock itself',
    'zookeeper',
    { broken: 'everyoneWatchesTheLock' },
    (sees) => Number(sees('wokenTogether')) > 1,
    true,
  ],
  [
    'if a client holds the lock at the start, two others can wait for it while it is the only holder',
    'zookeeper',
    { options: { holder: 3 }, requests: [[], ['lock'], ['lock'], []] },
    (sees) => sees('watchesSet') === 2 && sees('believedHolders') === 1,
    true,
  ],
  [
    'if the client that holds the lock at the start keeps it, nobody else gets the lock',
    'zookeeper',
    { options: { holder: 3 }, requests: [[], ['lock'], ['lock'], []], budget: { fires: 0 } },
    (sees) => Number(sees('believedHolders')) > 1,
    false,
  ],
  [
    'if all pods exist at the start, none is missing as long as none is lost',
    'kubernetes-replica-set',
    { options: { pods: 3 }, requests: [[]] },
    some('missingPods'),
    false,
  ],
  [
    'db-0 can run twice after it was force-deleted',
    'kubernetes-stateful-set',
    { requests: [['force-delete']] },
    (sees) => Number(sees('runningCopies')) > 1,
    true,
  ],
  [
    'db-0 never runs twice if nobody force-deletes it',
    'kubernetes-stateful-set',
    { requests: [[]] },
    (sees) => Number(sees('runningCopies')) > 1,
    false,
  ],
  [
    'db-0 is not started again as long as nothing reports that it has stopped',
    'kubernetes-stateful-set',
    { requests: [[]], budget: { fires: 1 } },
    (sees) => Number(sees('lives')) > 1,
    false,
  ],
  [
    'the latest write can be lost if its writer had not seen the value that wins',
    'last-writer-wins',
    {},
    some('laterWritesLost'),
    true,
  ],
  [
    'the latest write is never lost if its writer had seen the value that wins',
    'last-writer-wins',
    {},
    some('laterWritesLostThoughSeen'),
    false,
  ],
  [
    'both replicas can hold the same two siblings',
    'version-vectors',
    {},
    (sees) => sees('replicasAgree') === true && Number(sees('siblings')) > 1,
    true,
  ],
  [
    'an element that is added back to a 2P-Set is lost',
    'two-phase-set',
    { requests: [['add', 'remove', 'add'].map((kind) => ({ kind, element: 'milk' })), []] },
    some('elementsLost'),
    true,
  ],
  ['an element that is added back to an OR-Set is not lost', 'or-set', {}, some('elementsLost'), false],
  [
    'replicas can disagree if a duplicated increment counts twice',
    'operation-counter',
    { broken: 'duplicatesCount' },
    some('disagreeingReplicas'),
    true,
  ],
  [
    'replicas of a G-Counter never disagree, because they keep the greater number',
    'g-counter',
    {},
    some('disagreeingReplicas'),
    false,
  ],
  ['a participant can be stuck while its coordinator is down', 'two-phase-commit', {}, some('stuckParticipants'), true],
  [
    'participants of a two-phase commit never decide differently',
    'two-phase-commit',
    {},
    (sees) => sees('disagreement') === true,
    false,
  ],
  ['two servers can lead at the same moment', 'raft', { requests: [] }, (sees) => Number(sees('leaders')) > 1, true],
  [
    'two servers never lead in the same term',
    'raft',
    { requests: [] },
    (sees) => Number(sees('leadersInOneTerm')) > 1,
    false,
  ],
];

it.each(rules)('%s (%s)', async (_, id, variation, goal, isPossible) => {
  const entry = await protocolCatalog[id]?.();
  const varied = entry && buildExample(entry, variation);
  if (!varied?.ok) throw new Error(JSON.stringify(varied));
  const { config, within, withoutIdlePackets } = varied.value;
  const meets = (world: World<AnyProtocol>) => goal((name) => entry?.observations?.[name]?.(world));
  const result = search(systemOf(config, within), meets, {
    limit: 50_000,
    ...(withoutIdlePackets && { representative: withoutIdlePackets }),
  });
  expect(result.kind).toBe(isPossible ? 'found' : 'impossible');
});
