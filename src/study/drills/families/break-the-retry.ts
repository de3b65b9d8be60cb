import { retrySubject } from '#study/drills/designs/subjects.ts';
import { createWhichFaultFamily } from '#study/drills/designs/which-fault.ts';

export const breakTheRetry = createWhichFaultFamily(
  { id: 'break-the-retry', title: 'Which fault breaks this payment?' },
  retrySubject,
  [
    { threat: 'lost-answer', text: 'A dropped response leads to a second charge', levels: [1, 2] },
    { threat: 'overlap', text: 'A slow attempt leads to a second charge', levels: [2, 3] },
    { threat: 'crash-repeats', text: 'A server crash leads to a second charge', levels: [1, 2, 3] },
    { threat: 'crash-skips', text: 'A crash leads to “paid” without a charge', levels: [1, 2, 3] },
  ],
);
