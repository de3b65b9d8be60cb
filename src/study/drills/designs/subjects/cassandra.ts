import { defineSubject, type DrillConfig } from '#study/drills/designs/subject.ts';

type RequestKind = 'read' | 'write';

/** Returns how many replicas have to respond at the request's consistency level. */
function countRequiredReplicas(config: DrillConfig, kind: RequestKind): number {
  const replicaCount = Number(config['replicas']);
  if (config[kind] === 'ONE') return 1;
  return config[kind] === 'ALL' ? replicaCount : Math.floor(replicaCount / 2) + 1;
}

const safetyReasons = {
  staleRead: (config: DrillConfig) =>
    `R + W is ${countRequiredReplicas(config, 'read')} + ${countRequiredReplicas(config, 'write')}, which is more than the ${config['replicas']} replicas, so a read overlaps every acknowledged write.`,
  requestsStop: (kind: RequestKind, downCount: 1 | 2) => (config: DrillConfig) =>
    `A ${kind} needs ${countRequiredReplicas(config, kind)} of the ${config['replicas']} replicas, so it works with ${downCount === 1 ? 'one' : 'two'} down.`,
  disksLose: (diskCount: 1 | 2) => (config: DrillConfig) =>
    `An acknowledged write is on at least ${countRequiredReplicas(config, 'write')} replicas, so it survives ${diskCount === 1 ? 'one disk failure' : 'two disk failures'}.`,
};

const buildConsistencyChoices = (requestKind: string) =>
  ['ONE', 'QUORUM', 'ALL'].map((value) => ({
    value,
    text: value,
    proposal: `Use \`${value}\` for every ${requestKind}`,
  }));

const AVAILABILITY_RULE =
  'A request fails if fewer replicas are up than its consistency level requires, and `QUORUM` requires a majority.';
const DURABILITY_RULE =
  'A write might exist only on the replicas that acknowledged it, so they must outnumber the failed disks.';

export const cassandraSubject = defineSubject({
  model: 'cassandra',
  scene: 'Cassandra stores each parcel’s status.',
  caption: 'Replicas and consistency levels',
  fixed: {},
  settings: [
    {
      id: 'replicas',
      name: 'Replicas',
      choices: [
        { value: '2', text: '2' },
        { value: '3', text: '3', proposal: 'Keep three replicas' },
        { value: '4', text: '4', proposal: 'Keep four replicas' },
        { value: '5', text: '5', proposal: 'Keep five replicas' },
      ],
    },
    { id: 'write', name: 'Writes', choices: buildConsistencyChoices('write') },
    { id: 'read', name: 'Reads', choices: buildConsistencyChoices('read') },
  ],
  threats: {
    'stale-read': {
      question: 'staleRead',
      rule: 'A read sees every acknowledged write if R + W is greater than the number of replicas.',
      risk: 'a read could miss an acknowledged write',
      explainSafety: safetyReasons.staleRead,
    },
    'one-stops-writes': {
      question: 'writesStop',
      faults: ['crash', 1],
      rule: AVAILABILITY_RULE,
      risk: 'writes would fail with one replica down',
      explainSafety: safetyReasons.requestsStop('write', 1),
    },
    'two-stop-writes': {
      question: 'writesStop',
      faults: ['crash', 2],
      rule: AVAILABILITY_RULE,
      risk: 'writes would fail with two replicas down',
      explainSafety: safetyReasons.requestsStop('write', 2),
    },
    'one-stops-reads': {
      question: 'readsStop',
      faults: ['crash', 1],
      rule: AVAILABILITY_RULE,
      risk: 'reads would fail with one replica down',
      explainSafety: safetyReasons.requestsStop('read', 1),
    },
    'two-stop-reads': {
      question: 'readsStop',
      faults: ['crash', 2],
      rule: AVAILABILITY_RULE,
      risk: 'reads would fail with two replicas down',
      explainSafety: safetyReasons.requestsStop('read', 2),
    },
    'one-disk': {
      question: 'lostWrite',
      faults: ['lostDisk', 1],
      rule: DURABILITY_RULE,
      risk: 'one disk failure could lose an acknowledged write',
      explainSafety: safetyReasons.disksLose(1),
    },
    'two-disks': {
      question: 'lostWrite',
      faults: ['lostDisk', 2],
      rule: DURABILITY_RULE,
      risk: 'two disk failures could lose an acknowledged write',
      explainSafety: safetyReasons.disksLose(2),
    },
    'three-stop-writes': {
      question: 'writesStop',
      faults: ['crash', 3],
      rule: AVAILABILITY_RULE,
      risk: 'writes would fail with three replicas down',
      // With only three replicas, this warning would be pointless, and would hide a more useful one.
      isUnclearIn: ({ replicas }) => Number(replicas) <= 3,
    },
  },
});
