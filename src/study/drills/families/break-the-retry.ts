import { retrySubject } from '#study/drills/designs/subjects/retry.ts';
import { createWhichFaultFamily } from '#study/drills/designs/which-fault.ts';

export const breakTheRetry = createWhichFaultFamily(
  { id: 'break-the-retry', title: 'Which fault breaks this payment?' },
  retrySubject,
  [
    {
      threat: 'lost-answer',
      text: 'A dropped response leads to a second charge',
      idea: 'For a lost response, it’s enough to reuse a key that outlasts every retry',
      levels: [1, 2],
    },
    {
      threat: 'overlap',
      text: 'A slow attempt leads to a second charge',
      idea: 'Overlapping attempts need one unique key, saved no later than the charge',
      levels: [2, 3],
    },
    {
      threat: 'crash-repeats',
      text: 'A server crash leads to a second charge',
      idea: 'After a crash, a retry can charge again unless it finds its key in the database',
      levels: [1, 2, 3],
    },
    {
      threat: 'crash-skips',
      text: 'A crash leads to “paid” without a charge',
      idea: 'A crash only skips a charge if the retry finds a key marked done too early',
      levels: [1, 2, 3],
    },
  ],
);
