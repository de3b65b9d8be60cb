/** Nobody can read an answer in less time than this. */
export const MIN_READING_MS = 400;

/**
 * Whether a grade comes so soon after the answer was shown that it must be the second half of a double tap on "Show
 * answer". A grade button appears where that button was.
 */
export const isDoubleTap = (answerShownAtMs: number, nowMs: number): boolean =>
  nowMs - answerShownAtMs < MIN_READING_MS;
