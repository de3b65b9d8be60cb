import { lockSubject } from '#study/drills/designs/subjects/lock.ts';
import { createWhichChangeFamily } from '#study/drills/designs/which-change.ts';

const NO_OVERWRITE = 'a former holder must not overwrite a newer write';
const NO_OVERLAP = 'the two must never work at the same time';

export const fixTheLock = createWhichChangeFamily(
  { id: 'fix-the-lock', title: 'Which change makes this lock safe?' },
  lockSubject,
  [
    {
      text: `Assuming nothing pauses or fails, ${NO_OVERWRITE}.`,
      threats: ['slow-overwrite'],
      idea: 'If nothing fails, a long enough lease, renewal or fencing prevents an overwrite',
      levels: [1],
    },
    {
      text: `Assuming nothing pauses or fails, ${NO_OVERLAP}.`,
      threats: ['slow-overlap'],
      idea: 'If nothing fails, a long enough lease or renewal keeps a second client out',
      levels: [1, 2, 3],
    },
    {
      text: `Even after a long pause, ${NO_OVERWRITE}.`,
      threats: ['paused-overwrite'],
      idea: 'After a long pause, only a token check in storage stops a former holder’s write',
      levels: [1, 2, 3],
    },
    {
      text: `If one is cut off from etcd but neither pauses, ${NO_OVERWRITE}.`,
      threats: ['cut-overwrite'],
      idea: 'A holder that’s cut off must finish or stop in time, or else be fenced',
      levels: [2, 3],
    },
    {
      text: `If one is cut off from etcd but neither pauses, ${NO_OVERLAP}.`,
      threats: ['cut-overlap'],
      idea: 'To avoid an overlap, a holder that’s cut off must finish or stop in time',
      levels: [3],
    },
  ],
);
