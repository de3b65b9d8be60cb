import { lockSubject } from '#study/drills/designs/subjects.ts';
import { createWhichChangeFamily } from '#study/drills/designs/which-change.ts';

const NO_OVERWRITE = 'a former holder must not overwrite a newer write';
const NO_OVERLAP = 'the two must never work at the same time';

export const fixTheLock = createWhichChangeFamily(
  { id: 'fix-the-lock', title: 'Which change makes this lock safe?' },
  lockSubject,
  [
    { text: `Assuming nothing pauses or fails, ${NO_OVERWRITE}.`, threats: ['slow-overwrite'], levels: [1] },
    { text: `Assuming nothing pauses or fails, ${NO_OVERLAP}.`, threats: ['slow-overlap'], levels: [1, 2, 3] },
    { text: `Even after a long pause, ${NO_OVERWRITE}.`, threats: ['paused-overwrite'], levels: [1, 2, 3] },
    {
      text: `If one is cut off from etcd but neither pauses, ${NO_OVERWRITE}.`,
      threats: ['cut-overwrite'],
      levels: [2, 3],
    },
    { text: `If one is cut off from etcd but neither pauses, ${NO_OVERLAP}.`, threats: ['cut-overlap'], levels: [3] },
  ],
);
