/**
 * Implements `MemoryModel` with FSRS-6. The formulas come from ts-fsrs, but we count the days ourselves. Only pages
 * that grade cards may load this file, and the others use `forgetting-curve.ts`.
 */
import { computeDecayFactor, FSRS6_DEFAULT_WEIGHTS, FSRS6_MODEL_BOUNDS, FSRS6Algorithm } from 'ts-fsrs/models/fsrs-6';
import { grades, type MemoryModel } from './memory.ts';

const HAS_SAME_DAY_FORMULA = true;
const algorithm = new FSRS6Algorithm(FSRS6_DEFAULT_WEIGHTS, HAS_SAME_DAY_FORMULA, FSRS6_MODEL_BOUNDS);
const { decay, factor } = computeDecayFactor(FSRS6_DEFAULT_WEIGHTS);

/**
 * Returns the interval as a multiple of the stability. The library only offers whole days. The result is rounded to
 * eight decimals like the library's own values, so that every browser's `**` leads to the same due date.
 */
const computeIntervalFactor = (retention: number): number =>
  Math.round(((retention ** (1 / decay) - 1) / factor) * 1e8) / 1e8;

/** FSRS-6 with its published weights. */
export const fsrs: MemoryModel = {
  next: (state, elapsedDays, grade) => {
    // ts-fsrs numbers the grades from 1 (Again) to 4 (Easy).
    const { stability, difficulty } = algorithm.next_state(state, elapsedDays, grades.indexOf(grade) + 1);
    return { stability, difficulty };
  },
  intervalDays: (state, retention) => state.stability * computeIntervalFactor(retention),
};
