/**
 * A stored answer names its drill by a seed. So once a subject is released, its choices and threats and their order
 * must stay, or the same seed would give another question.
 */
import type { DrillSubject } from './subject.ts';

const subjectOf = <Threat extends string>(subject: DrillSubject<Threat>) => subject;

export const retrySubject = subjectOf({
  model: 'retry',
  scene: 'An app retries a payment after a timeout. The shop’s one server charges a balance in its own database.',
  caption: 'The idempotency key',
  fixed: { retries: '2' },
  settings: [
    {
      id: 'key',
      name: 'Made for each',
      choices: [
        { value: 'each', text: 'attempt' },
        { value: 'same', text: 'payment', proposal: 'Send the same key with every attempt' },
      ],
    },
    {
      id: 'saved',
      name: 'Saved as done',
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
        { value: '86400', text: '24 hours', proposal: 'Keep each key for a whole day' },
        { value: '604800', text: '7 days', proposal: 'Keep each key for a whole week' },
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
      rule: 'After a lost answer, the shop recognises a retry if it has the same key and that key is still kept.',
    },
    overlap: {
      question: 'doneTwice',
      faults: ['pause', 1],
      rule: 'A retry can arrive while the first attempt still runs, so the shop must hold its key from the start.',
      // It is not shown when a key enters the memory, nor whether a slow attempt can outlast its key.
      isUnclearIn: ({ saved, lifetime, lastRetry }) => saved === 'memory' || Number(lastRetry) > Number(lifetime),
    },
    'crash-repeats': {
      question: 'doneTwice',
      faults: ['crash', 1],
      rule: 'A crash leads to a second charge unless the retry’s key was committed no later than the charge and is still kept.',
    },
    'crash-skips': {
      question: 'lostWrite',
      faults: ['crash', 1],
      rule: 'A payment is only confirmed without a charge if its retry finds a key that was saved as done too early.',
    },
  },
});

export const lockSubject = subjectOf({
  model: 'lock',
  scene: 'Two clients take a lock before they work on a shared report.',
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
        { value: '600', text: '10 minutes', proposal: 'Lengthen the lease to ten minutes' },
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
        { value: 'checked', text: 'checked', proposal: 'Have the storage check a fencing token' },
      ],
    },
  ],
  threats: {
    'slow-overwrite': {
      question: 'lostWrite',
      rule: 'If nothing fails, the report is safe as long as the lease outlasts the work, is renewed, or comes with a token that is checked.',
    },
    'slow-overlap': {
      question: 'doneTwice',
      rule: 'A token only protects the storage. To keep a second client from starting, the lease has to outlast the work or be renewed.',
    },
    'paused-overwrite': {
      question: 'lostWrite',
      faults: ['pause', 1],
      rule: 'A pause can outlast any lease, and a paused client neither renews nor stops, so only the storage can refuse its late write.',
    },
    'cut-overwrite': {
      question: 'lostWrite',
      faults: ['cut', 1],
      rule: 'A client that is cut off cannot renew its lease. So it has to finish or stop in time, or the storage has to refuse its write.',
    },
    'cut-overlap': {
      question: 'doneTwice',
      faults: ['cut', 1],
      rule: 'A client that is cut off cannot renew its lease, and a token does not stop its work. So it has to finish or stop in time.',
    },
  },
});

const COMMIT_WAITS = 'A commit only waits for followers if some are named, and only with `on` or `remote_apply`.';

export const postgresSubject = subjectOf({
  model: 'postgresql',
  scene: 'PostgreSQL has a leader A and two followers (standbys), B and C.',
  caption: 'The two synchronous_… settings, and the failover',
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
        { value: 'hand', text: 'by hand, to B or C' },
        {
          value: 'furthest',
          text: 'a tool compares logs',
          proposal: 'Let a tool promote the follower furthest ahead',
        },
      ],
    },
    {
      id: 'fencing',
      name: 'Old leader',
      choices: [
        { value: 'none', text: 'left alone' },
        { value: 'fenced', text: 'fenced', proposal: 'Fence the old leader before a promotion' },
      ],
    },
  ],
  threats: {
    'crash-loses': {
      question: 'lostWrite',
      faults: ['crash', 1],
      rule: `${COMMIT_WAITS} The new leader must be a follower that has the write.`,
    },
    'disks-lose': {
      question: 'lostWrite',
      faults: ['lostDisk', 2],
      rule: `${COMMIT_WAITS} To survive two lost disks, it must wait for both.`,
    },
    'stale-read': {
      question: 'staleRead',
      rule: 'Queries on either follower only see every confirmed write if commits wait for both with `remote_apply`.',
    },
    'crash-stops': {
      question: 'writesStop',
      faults: ['crash', 1],
      rule: 'Writing only goes on if the failover needs no person and commits do not wait for both followers.',
    },
  },
});

const levelChoices = (request: string) =>
  ['ONE', 'QUORUM', 'ALL'].map((value) => ({ value, text: value, proposal: `Use \`${value}\` for every ${request}` }));

const ENOUGH_UP = 'A request fails if fewer replicas are up than its level needs, and `QUORUM` needs a majority.';
const ENOUGH_COPIES = 'A write may be only on the replicas that confirmed it, so they must outnumber the lost disks.';

export const cassandraSubject = subjectOf({
  model: 'cassandra',
  scene: 'Cassandra keeps the status of each parcel.',
  caption: 'Its replicas and consistency levels',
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
    { id: 'write', name: 'Writes', choices: levelChoices('write') },
    { id: 'read', name: 'Reads', choices: levelChoices('read') },
  ],
  threats: {
    'stale-read': {
      question: 'staleRead',
      rule: 'A read finds every confirmed write if R + W is more than the number of replicas.',
    },
    'one-stops-writes': { question: 'writesStop', faults: ['crash', 1], rule: ENOUGH_UP },
    'two-stop-writes': { question: 'writesStop', faults: ['crash', 2], rule: ENOUGH_UP },
    'one-stops-reads': { question: 'readsStop', faults: ['crash', 1], rule: ENOUGH_UP },
    'two-stop-reads': { question: 'readsStop', faults: ['crash', 2], rule: ENOUGH_UP },
    'one-disk': { question: 'lostWrite', faults: ['lostDisk', 1], rule: ENOUGH_COPIES },
    'two-disks': { question: 'lostWrite', faults: ['lostDisk', 2], rule: ENOUGH_COPIES },
  },
});
