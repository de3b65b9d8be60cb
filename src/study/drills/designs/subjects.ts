/**
 * A stored answer identifies its drill by a seed. Once a subject is released, its choices, its threats and their order
 * mustn't change, or the same seed would produce a different question.
 */
import type { DrillSubject } from './subject.ts';

/** An identity function that infers the threat IDs as a type. */
const defineSubject = <Threat extends string>(subject: DrillSubject<Threat>) => subject;

export const retrySubject = defineSubject({
  model: 'retry',
  scene: 'An app retries a payment after a timeout. The shop’s only server charges an account in its own database.',
  caption: 'The idempotency key',
  fixed: { retries: '2' },
  settings: [
    {
      id: 'key',
      name: 'Generated per',
      choices: [
        { value: 'each', text: 'attempt' },
        { value: 'same', text: 'payment', proposal: 'Send the same key with every attempt' },
      ],
    },
    {
      id: 'saved',
      name: 'Marked done',
      choices: [
        { value: 'memory', text: 'in memory', isFragile: true },
        { value: 'after', text: 'after the charge', proposal: 'Commit the key right after the charge' },
        {
          value: 'before',
          text: 'before the charge',
          proposal: 'Commit the key as done before the charge',
          isBadAdvice: true,
        },
        { value: 'atomic', text: 'in the charge’s commit', proposal: 'Commit the key and the charge together' },
      ],
    },
    {
      id: 'lifetime',
      name: 'Kept for',
      choices: [
        { value: '600', text: '10 minutes' },
        { value: '86400', text: '24 hours', proposal: 'Keep each key for a full day' },
        { value: '604800', text: '7 days', proposal: 'Keep each key for a full week' },
      ],
    },
    {
      id: 'lastRetry',
      name: 'Retried for up to',
      choices: [
        { value: '259200', text: '3 days' },
        { value: '3600', text: '1 hour', proposal: 'Stop retrying after an hour' },
        { value: '10', text: '10 seconds', proposal: 'Stop retrying after ten seconds' },
      ],
    },
  ],
  threats: {
    'lost-answer': {
      question: 'doneTwice',
      faults: ['lostMessage', 1],
      rule: 'After a lost response, the shop can deduplicate a retry if it carries the same key and the shop still has that key.',
    },
    overlap: {
      question: 'doneTwice',
      faults: ['pause', 1],
      rule: 'A retry can arrive while the first attempt is still running, so the shop must claim the key from the start.',
      // The question doesn't show when a key is put in memory, or whether a slow attempt can outlast its key.
      isUnclearIn: ({ saved, lifetime, lastRetry }) => saved === 'memory' || Number(lastRetry) > Number(lifetime),
    },
    'crash-repeats': {
      question: 'doneTwice',
      faults: ['crash', 1],
      rule: 'A crash leads to a second charge unless the retry’s key was committed no later than the charge and the shop still has it.',
    },
    'crash-skips': {
      question: 'lostWrite',
      faults: ['crash', 1],
      rule: 'The shop only confirms a payment without charging for it if the retry finds a key that was marked done too early.',
    },
  },
});

export const lockSubject = defineSubject({
  model: 'lock',
  scene: 'Two clients use a lock to take turns on a shared report.',
  caption: 'The lock',
  fixed: { service: 'consensus' },
  settings: [
    {
      id: 'work',
      name: 'Work takes up to',
      choices: [
        { value: '1', text: '1 second' },
        { value: '60', text: '1 minute' },
        { value: '3600', text: '1 hour' },
      ],
    },
    {
      id: 'lease',
      name: 'Lease in etcd',
      choices: [
        { value: '15', text: '15 seconds' },
        { value: '600', text: '10 minutes', proposal: 'Set the lease duration to ten minutes' },
      ],
    },
    {
      id: 'renewal',
      name: 'Renewal',
      choices: [
        { value: 'never', text: 'none' },
        { value: 'background', text: 'in the background', proposal: 'Renew the lease in the background' },
        { value: 'stops', text: 'work stops if it fails', proposal: 'Renew the lease, and stop work if that fails' },
      ],
    },
    {
      id: 'fencing',
      name: 'Fencing token',
      choices: [
        { value: 'none', text: 'not checked' },
        { value: 'checked', text: 'checked', proposal: 'Have storage check the fencing token' },
      ],
    },
  ],
  threats: {
    'slow-overwrite': {
      question: 'lostWrite',
      rule: 'If nothing fails, the report is safe as long as the lease outlasts the work, the lease is renewed, or storage checks the token.',
    },
    'slow-overlap': {
      question: 'doneTwice',
      rule: 'A token only protects the storage service. To keep a second client from starting, the lease has to outlast the work or be renewed.',
    },
    'paused-overwrite': {
      question: 'lostWrite',
      faults: ['pause', 1],
      rule: 'A pause can outlast any lease, and a paused client can’t renew the lease or abort its work, so only the storage service can reject its late write.',
    },
    'cut-overwrite': {
      question: 'lostWrite',
      faults: ['cut', 1],
      rule: 'A client that’s cut off can’t renew its lease, so either it finishes or stops in time, or the storage service has to reject its write.',
    },
    'cut-overlap': {
      question: 'doneTwice',
      faults: ['cut', 1],
      rule: 'A client that’s cut off can’t renew its lease, and a token doesn’t stop it from working, so it has to finish or stop in time.',
    },
  },
});

const COMMIT_WAIT_RULE =
  'A commit only waits for a follower’s flush if it’s in the standby names, and only with `on` or `remote_apply`.';

export const postgresSubject = defineSubject({
  model: 'postgresql',
  scene: 'PostgreSQL has a leader A and two followers (standbys), B and C.',
  caption: 'Synchronous replication and failover',
  fixed: { standbys: '2', emptyVolume: 'refuses', reads: 'standby' },
  settings: [
    {
      id: 'names',
      name: 'standby_names',
      choices: [
        { value: 'none', text: 'empty' },
        { value: 'any-1-BC', text: 'ANY 1 (b, c)', proposal: 'Set the standby names to `ANY 1 (b, c)`' },
        // With two standbys, FIRST 2 and ANY 2 mean the same, and the course only teaches ANY.
        { value: 'first-2-BC', text: 'ANY 2 (b, c)', proposal: 'Set the standby names to `ANY 2 (b, c)`' },
      ],
    },
    {
      id: 'commit',
      name: 'commit',
      choices: [
        { value: 'off', text: 'off' },
        { value: 'local', text: 'local', proposal: 'Set `synchronous_commit` to `local`' },
        { value: 'on', text: 'on', proposal: 'Set `synchronous_commit` to `on`' },
        { value: 'remote_apply', text: 'remote_apply', proposal: 'Set `synchronous_commit` to `remote_apply`' },
      ],
    },
    {
      id: 'failover',
      name: 'Failover',
      choices: [
        { value: 'hand', text: 'manual, to B or C' },
        {
          value: 'furthest',
          text: 'a tool compares logs',
          proposal: 'Let a tool promote the most up-to-date follower',
        },
      ],
    },
    {
      id: 'fencing',
      name: 'Old leader',
      choices: [
        { value: 'none', text: 'not fenced' },
        { value: 'fenced', text: 'fenced', proposal: 'Fence the old leader before a promotion' },
      ],
    },
  ],
  threats: {
    'crash-loses': {
      question: 'lostWrite',
      faults: ['crash', 1],
      rule: `${COMMIT_WAIT_RULE} The new leader must be a follower that has the write.`,
    },
    'disks-lose': {
      question: 'lostWrite',
      faults: ['lostDisk', 2],
      rule: `${COMMIT_WAIT_RULE} To survive two disk failures, it must wait for both followers.`,
    },
    'stale-read': {
      question: 'staleRead',
      rule: 'A query on either follower is only guaranteed to see every acknowledged write if commits wait for both followers with `remote_apply`.',
    },
    'crash-stops': {
      question: 'writesStop',
      faults: ['crash', 1],
      rule: 'Writes only continue if failover is automatic and commits don’t wait for both followers.',
    },
  },
});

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
    },
    'one-stops-writes': { question: 'writesStop', faults: ['crash', 1], rule: AVAILABILITY_RULE },
    'two-stop-writes': { question: 'writesStop', faults: ['crash', 2], rule: AVAILABILITY_RULE },
    'one-stops-reads': { question: 'readsStop', faults: ['crash', 1], rule: AVAILABILITY_RULE },
    'two-stop-reads': { question: 'readsStop', faults: ['crash', 2], rule: AVAILABILITY_RULE },
    'one-disk': { question: 'lostWrite', faults: ['lostDisk', 1], rule: DURABILITY_RULE },
    'two-disks': { question: 'lostWrite', faults: ['lostDisk', 2], rule: DURABILITY_RULE },
  },
});
