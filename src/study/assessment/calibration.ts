/** Measures how well a learner's stated confidence matches their results. */
import { type Confidence, confidences } from './response.ts';

/** With fewer answers than this, we can't judge a learner's confidence. */
const MIN_ANSWERS = 5;

/**
 * How often answers at each confidence level should be correct: a guess at most half the time, "think so" more often
 * than not, and "sure" at least nine times out of ten.
 */
const EXPECTED_ACCURACY: Readonly<Record<Confidence, { readonly min: number; readonly max: number }>> = {
  guess: { min: 0, max: 0.5 },
  think: { min: 0.5, max: 0.9 },
  sure: { min: 0.9, max: 1 },
};

/**
 * The z-score for a two-sided 80% confidence interval. We want some evidence before we give a verdict, but not as much
 * as a scientific study needs.
 */
const Z_SCORE = 1.2816;

export interface Calibration {
  readonly confidence: Confidence;
  /** The number of correct answers. */
  readonly right: number;
  /** The total number of answers. */
  readonly of: number;
  /** The fraction of answers that were correct, from 0 to 1, or `null` before the first answer. */
  readonly share: number | null;
  /**
   * The verdict is only `too-confident` or `too-modest` if chance alone is an unlikely explanation. It's
   * `too-few-answers` below five answers.
   */
  readonly verdict: 'too-few-answers' | 'too-confident' | 'as-expected' | 'too-modest';
}

/** Compares a learner's confidence with their results. Returns one entry per confidence level, lowest first. */
export function computeCalibration(
  counts: Readonly<Record<Confidence, { readonly right: number; readonly of: number }>>,
): readonly Calibration[] {
  return confidences.map((confidence) => {
    const { right, of } = counts[confidence];
    return { confidence, right, of, share: of === 0 ? null : right / of, verdict: getVerdict(confidence, right, of) };
  });
}

function getVerdict(confidence: Confidence, correctCount: number, totalCount: number): Calibration['verdict'] {
  if (totalCount < MIN_ANSWERS) return 'too-few-answers';
  const { min, max } = EXPECTED_ACCURACY[confidence];
  const interval = computeWilsonInterval(correctCount, totalCount);
  if (interval.high < min) return 'too-confident';
  return interval.low > max ? 'too-modest' : 'as-expected';
}

/** Returns the range of true success rates that could plausibly produce this result (Wilson 1927). */
function computeWilsonInterval(
  correctCount: number,
  totalCount: number,
): { readonly low: number; readonly high: number } {
  const accuracy = correctCount / totalCount;
  const centre = accuracy + Z_SCORE ** 2 / (2 * totalCount);
  const spread = Z_SCORE * Math.sqrt((accuracy * (1 - accuracy)) / totalCount + Z_SCORE ** 2 / (4 * totalCount ** 2));
  const scale = 1 + Z_SCORE ** 2 / totalCount;
  return { low: (centre - spread) / scale, high: (centre + spread) / scale };
}
