import { type Confidence, confidences } from './response.ts';

/** With fewer answers than this, we cannot judge a learner's confidence. */
const LEAST_ANSWERS = 5;

/**
 * How often answers of each confidence should be right: a guess at most half of the time, "think so" more often than
 * not, and "sure" at least nine times out of ten.
 */
const EXPECTED: Readonly<Record<Confidence, { readonly least: number; readonly most: number }>> = {
  guess: { least: 0, most: 0.5 },
  think: { least: 0.5, most: 0.9 },
  sure: { least: 0.9, most: 1 },
};

/**
 * For a two-sided interval of 80 %. We want some evidence before we give a verdict, but not as much as a scientific
 * study.
 */
const Z = 1.2816;

export interface Calibration {
  readonly confidence: Confidence;
  readonly right: number;
  readonly of: number;
  /** The share of right answers from 0 to 1, or `null` before the first answer. */
  readonly share: number | null;
  /**
   * `too-confident` and `too-modest` are only given if chance alone is an unlikely explanation, and `too-few-answers`
   * if there are fewer than five.
   */
  readonly verdict: 'too-few-answers' | 'too-confident' | 'as-expected' | 'too-modest';
}

/** Compares a learner's confidence with the results, from the least to the most confident answers. */
export function computeCalibration(
  counts: Readonly<Record<Confidence, { readonly right: number; readonly of: number }>>,
): readonly Calibration[] {
  return confidences.map((confidence) => {
    const { right, of } = counts[confidence];
    return { confidence, right, of, share: of === 0 ? null : right / of, verdict: verdictOf(confidence, right, of) };
  });
}

function verdictOf(confidence: Confidence, right: number, of: number): Calibration['verdict'] {
  if (of < LEAST_ANSWERS) return 'too-few-answers';
  const { least, most } = EXPECTED[confidence];
  const plausible = wilsonInterval(right, of);
  if (plausible.high < least) return 'too-confident';
  return plausible.low > most ? 'too-modest' : 'as-expected';
}

/** The range of true shares that could plausibly lead to `right` out of `of` answers (Wilson 1927). */
function wilsonInterval(right: number, of: number): { readonly low: number; readonly high: number } {
  const share = right / of;
  const centre = share + Z ** 2 / (2 * of);
  const spread = Z * Math.sqrt((share * (1 - share)) / of + Z ** 2 / (4 * of ** 2));
  const scale = 1 + Z ** 2 / of;
  return { low: (centre - spread) / scale, high: (centre + spread) / scale };
}
