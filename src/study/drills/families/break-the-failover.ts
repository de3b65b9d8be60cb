import { postgresSubject } from '#study/drills/designs/subjects/postgres.ts';
import { createWhichFaultFamily } from '#study/drills/designs/which-fault.ts';

export const breakTheFailover = createWhichFaultFamily(
  { id: 'break-the-failover', title: 'What can go wrong in this database?' },
  postgresSubject,
  [
    {
      threat: 'crash-loses',
      text: 'A crash on A wipes out an acknowledged write',
      idea: 'A write survives a failover only if the promoted replica has it',
      levels: [1, 2, 3],
    },
    {
      threat: 'disks-lose',
      text: 'Two failed disks erase an acknowledged write',
      idea: 'A write is only sure to survive two disk failures if it’s on three disks',
      levels: [1, 2, 3],
    },
    {
      threat: 'stale-read',
      text: 'A read on B or C misses an acknowledged write',
      idea: 'For fresh reads on either follower, commits must wait for both to apply them',
      levels: [1, 2, 3],
    },
    {
      threat: 'crash-stops',
      text: 'One crash stops writes until someone steps in',
      idea: 'To keep writing after a crash, automate failover and don’t wait for every follower',
      levels: [1, 2, 3],
    },
  ],
);
