/** An answer can't be read in less time than this. */
export const MIN_READING_MS = 400;

/**
 * Whether a tap came so soon after the previous one that it must be the second half of a double tap. For example, a
 * double tap on "Show answer" would otherwise grade the card, because a grade button appears in the same place.
 */
export const isDoubleTap = (previousTapAtMs: number, nowMs: number): boolean =>
  nowMs - previousTapAtMs < MIN_READING_MS;
