/**
 * Implements `MemoryModel` with FSRS-6. The formulas come from ts-fsrs, but we count the days ourselves. Only pages
 * that grade cards may load this file, and the others use `forgetting-curve.ts`.
 */
import { FSRSAlgorithm } from 'ts-fsrs';
import { grades, type MemoryModel } from './memory.ts';

const algorithm = new FSRSAlgorithm({});

/** FSRS-6 with its published weights. */
export const fsrs: MemoryModel = {
  next: (state, elapsedDays, grade) => {
    // ts-fsrs numbers the grades from 1 (Again) to 4 (Easy).
    const { stability, difficulty } = algorithm.next_state(state, elapsedDays, grades.indexOf(grade) + 1);
    return { stability, difficulty };
  },
  intervalDays: (state, retention) => state.stability * algorithm.calculate_interval_modifier(retention),
};
