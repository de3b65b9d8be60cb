/** How long we expect an answer to take when we plan a review. */
export const SECONDS_PER_CARD = 20;

export const estimateReviewMinutes = (count: number): number => Math.ceil((count * SECONDS_PER_CARD) / 60);

/** How many cards fit into this time, rounded up, because a card that was started in time may be finished. */
export const countCardSlots = (ms: number): number => Math.max(0, Math.ceil(ms / (SECONDS_PER_CARD * 1000)));

const LONGEST_GRADE_MS = 60_000;

/**
 * How much of an answer's time counts towards the day's minutes. After a minute the learner was probably away, so the
 * rest does not count. If the clock was set back in the meantime, no time counts at all.
 */
export const clampAnswerMs = (elapsedMs: number): number => Math.min(Math.max(0, elapsedMs), LONGEST_GRADE_MS);

/** Another card is only asked if even the slowest answer would stay within the day's minutes. */
export const hasTimeForCard = (leftMs: number): boolean => leftMs >= LONGEST_GRADE_MS;
