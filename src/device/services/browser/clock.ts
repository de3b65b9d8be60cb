import type { Instant } from '#study/scheduling/study-day.ts';

export interface Clock {
  readonly now: () => Instant;
}

export const systemClock: Clock = {
  now: () => {
    const date = new Date();
    // Subtract from 0, because a unary minus would turn 0 into −0.
    return { at: date.getTime(), offset: 0 - date.getTimezoneOffset() };
  },
};
