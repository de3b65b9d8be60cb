/** The time per answer that we assume when planning a review. */
export const SECONDS_PER_CARD = 20;

export const estimateReviewMinutes = (cardCount: number): number => Math.ceil((cardCount * SECONDS_PER_CARD) / 60);

/** Returns how many cards fit in this time. It rounds up, because a card that was started in time can be finished. */
export const countCardSlots = (ms: number): number => Math.max(0, Math.ceil(ms / (SECONDS_PER_CARD * 1000)));

const MAX_ANSWER_MS = 60_000;

/**
 * Returns how much of an answer's time counts towards the daily limit. After a minute, the learner was probably away,
 * so the rest doesn't count. If the clock was set back in the meantime, it counts as 0.
 */
export const clampAnswerMs = (elapsedMs: number): number => Math.min(Math.max(0, elapsedMs), MAX_ANSWER_MS);

/** A card that's started in time can be finished, which takes the review less than a minute over. */
export const hasTimeForCard = (leftMs: number): boolean => leftMs > 0;

/** A retry can start one card's time late, so that the review's last card is asked again too if it's missed. */
export const hasTimeForRetry = (leftMs: number): boolean => hasTimeForCard(leftMs + SECONDS_PER_CARD * 1000);

/** Whether the next answer could use up the rest of the time. */
export const isLastMinute = (leftMs: number): boolean => leftMs <= MAX_ANSWER_MS;
