import { postgresSubject } from '#study/drills/designs/subjects/postgres.ts';
import { createWhichChangeFamily } from '#study/drills/designs/which-change.ts';

export const fixTheFailover = createWhichChangeFamily(
  { id: 'fix-the-failover', title: 'Which change prevents this data loss?' },
  postgresSubject,
  [
    {
      text: 'Acknowledged writes must survive if A crashes.',
      threats: ['crash-loses'],
      idea: 'A write survives a failover only if the promoted replica has it',
      levels: [1, 2],
    },
    {
      text: 'Acknowledged writes must survive two disk failures.',
      threats: ['disks-lose'],
      idea: 'A write is only sure to survive two disk failures if it’s on three disks',
      levels: [1, 2, 3],
    },
    {
      text: 'A read on either follower must see every acknowledged write.',
      threats: ['stale-read'],
      idea: 'For fresh reads on either follower, commits must wait for both to apply them',
      levels: [1, 2, 3],
    },
    {
      text: 'If any one server crashes, writes must continue automatically, with no acknowledged write lost.',
      threats: ['crash-loses', 'crash-stops'],
      idea: 'To ride out a crash, wait for one of two followers and let a tool compare logs',
      levels: [2, 3],
      mayWeaken: ['names'],
    },
  ],
);
