import { retrySubject } from '#study/drills/designs/subjects.ts';
import { createWhichChangeFamily } from '#study/drills/designs/which-change.ts';

export const fixTheRetry = createWhichChangeFamily(
  { id: 'fix-the-retry', title: 'Which change makes this retry safe?' },
  retrySubject,
  [
    { text: 'One lost message must not lead to a second charge.', threats: ['lost-answer'], levels: [1, 2, 3] },
    { text: 'One slow attempt must not lead to a second charge.', threats: ['overlap'], levels: [1, 2] },
    {
      text: 'Despite one crash, a confirmed payment must be charged exactly once.',
      threats: ['crash-repeats', 'crash-skips'],
      levels: [2, 3],
    },
  ],
);
