import { defineSubject, type DrillConfig } from '#study/drills/designs/subject.ts';

const safetyReasons = {
  crashLoses: ({ names }: DrillConfig) =>
    names === 'any-1-BC'
      ? 'A commit waits for one follower to flush it, and the tool promotes the follower that’s furthest ahead, so the new leader has the write.'
      : 'A commit waits for both followers to flush it, so whichever one is promoted has the write.',
  disksLose: () =>
    'A commit waits for both followers to flush it, so the write is on three disks, and one of them survives.',
  staleRead: () => 'A commit waits for both followers to apply it, so a later read on either of them sees the write.',
  crashStops: ({ commit }: DrillConfig) =>
    commit === 'off' || commit === 'local'
      ? `The tool replaces a crashed leader, and with \`${commit}\`, commits don’t wait for any follower.`
      : 'The tool replaces a crashed leader, and commits don’t wait for both followers, so any two servers can carry on.',
};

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
      risk: 'a crash on A could lose an acknowledged write',
      explainSafety: safetyReasons.crashLoses,
    },
    'disks-lose': {
      question: 'lostWrite',
      faults: ['lostDisk', 2],
      rule: `${COMMIT_WAIT_RULE} To survive two disk failures, it must wait for both followers.`,
      risk: 'two disk failures could lose an acknowledged write',
      explainSafety: safetyReasons.disksLose,
    },
    'stale-read': {
      question: 'staleRead',
      rule: 'A query on either follower is only guaranteed to see every acknowledged write if commits wait for both followers with `remote_apply`.',
      risk: 'a read on a follower could miss an acknowledged write',
      explainSafety: safetyReasons.staleRead,
    },
    'crash-stops': {
      question: 'writesStop',
      faults: ['crash', 1],
      rule: 'Writes only continue if failover is automatic and commits don’t wait for both followers.',
      risk: 'one crash could stop writes until someone steps in',
      explainSafety: safetyReasons.crashStops,
    },
  },
});
