import { postgresSubject } from '#study/drills/designs/subjects.ts';
import { createWhichFaultFamily } from '#study/drills/designs/which-fault.ts';

export const breakTheFailover = createWhichFaultFamily(
  { id: 'break-the-failover', title: 'What can go wrong in this database?' },
  postgresSubject,
  [
    { threat: 'crash-loses', text: 'A crash on A wipes out an acknowledged write', levels: [1, 2, 3] },
    { threat: 'disks-lose', text: 'Two failed disks erase an acknowledged write', levels: [1, 2, 3] },
    { threat: 'stale-read', text: 'A read on B or C misses an acknowledged write', levels: [1, 2, 3] },
    { threat: 'crash-stops', text: 'One crash stops writes until someone steps in', levels: [1, 2, 3] },
  ],
);
