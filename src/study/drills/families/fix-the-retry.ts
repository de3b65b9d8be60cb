import { retrySubject } from '#study/drills/designs/subjects/retry.ts';
import { createWhichChangeFamily } from '#study/drills/designs/which-change.ts';

export const fixTheRetry = createWhichChangeFamily(
  { id: 'fix-the-retry', title: 'Which change makes this retry safe?' },
  retrySubject,
  [
    {
      text: 'One lost message must not lead to a second charge.',
      threats: ['lost-answer'],
      idea: 'For a lost message, it’s enough to reuse a key that outlasts every retry',
      levels: [1, 2, 3],
    },
    {
      text: 'One slow attempt must not lead to a second charge.',
      threats: ['overlap'],
      idea: 'Overlapping attempts need one unique key, saved no later than the charge',
      levels: [1, 2],
    },
    {
      text: 'Despite one crash, a confirmed payment must be charged exactly once.',
      threats: ['crash-repeats', 'crash-skips'],
      idea: 'To survive a crash, reuse an unexpired key and commit it with the charge',
      levels: [2, 3],
    },
  ],
);
