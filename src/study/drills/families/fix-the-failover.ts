import { postgresSubject } from '#study/drills/designs/subjects.ts';
import { createWhichChangeFamily } from '#study/drills/designs/which-change.ts';

export const fixTheFailover = createWhichChangeFamily(
  { id: 'fix-the-failover', title: 'Which change prevents this data loss?' },
  postgresSubject,
  [
    { text: 'Acknowledged writes must survive if A crashes.', threats: ['crash-loses'], levels: [1, 2] },
    { text: 'Acknowledged writes must survive two disk failures.', threats: ['disks-lose'], levels: [1, 2, 3] },
    {
      text: 'A read on either follower must see every acknowledged write.',
      threats: ['stale-read'],
      levels: [1, 2, 3],
    },
    {
      text: 'If any one server crashes, writes must continue automatically, with no acknowledged write lost.',
      threats: ['crash-loses', 'crash-stops'],
      levels: [2, 3],
      mayWeaken: ['names'],
    },
  ],
);
