/** An answer can't be read in less time than this. */
export const MIN_READING_MS = 400;

/**
 * Whether a grade came so soon after the answer was revealed that it must be the second tap of a double tap on "Show
 * answer". That's a risk because a grade button appears in the same place.
 */
export const isDoubleTap = (answerShownAtMs: number, nowMs: number): boolean =>
  nowMs - answerShownAtMs < MIN_READING_MS;
