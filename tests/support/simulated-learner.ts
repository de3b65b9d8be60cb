/**
 * Simulated learners whose memory follows different FSRS weights from the ones the scheduler assumes. The scheduler
 * only ever sees their grades.
 */
import { clipFSRS6Parameters, FSRS6_DEFAULT_WEIGHTS, FSRS6_MODEL_BOUNDS, FSRS6Algorithm } from 'ts-fsrs/models/fsrs-6';
import { createRandom } from '#base/random.ts';
import { type Grade, grades, type MemoryState } from '#study/scheduling/memory.ts';

/**
 * Returns the default FSRS-6 weights with initial stability (w0 to w3) and stability growth (w8) scaled, and with the
 * given decay (w20).
 */
const scaleDefaultWeights = (initialStabilityFactor: number, growthFactor: number, decay: number): number[] =>
  FSRS6_DEFAULT_WEIGHTS.map((weight, index) =>
    index < 4 ? weight * initialStabilityFactor : index === 8 ? weight + Math.log(growthFactor) : weight,
  ).with(20, decay);

/**
 * These weights were chosen before the first simulation ran. If a test fails, change the scheduler, not the weights.
 */
const learnerWeights = {
  /** The published FSRS-5 defaults, whose forgetting curve has a different shape. */
  typical: [
    0.40255, 1.18385, 3.173, 15.69105, 7.1949, 0.5345, 1.4604, 0.0046, 1.54575, 0.1192, 1.01925, 1.9395, 0.11, 0.29605,
    2.2698, 0.2315, 2.9898, 0.51655, 0.6621, 0, 0.5,
  ],
  forgetful: scaleDefaultWeights(0.6, 0.75, 0.25),
  retentive: scaleDefaultWeights(1.5, 1.3, 0.12),
};

type LearnerName = keyof typeof learnerWeights;
export const simulatedLearnerNames = Object.keys(learnerWeights) as LearnerName[];
export type SimulatedLearner = ReturnType<typeof createSimulatedLearner>;

/** The probability that the learner knows a card the first time it's asked, after reading its section. */
const FIRST_RECALL_PROBABILITY = 0.7;

export function createSimulatedLearner(name: LearnerName, seed: number) {
  const algorithm = new FSRS6Algorithm(clipFSRS6Parameters(learnerWeights[name]), true, FSRS6_MODEL_BOUNDS);
  const random = createRandom(seed);
  const memories = new Map<string, { readonly state: MemoryState; readonly day: number }>();
  /** Returns the probability that the learner recalls the card on this day. */
  const recall = (card: string, day: number): number => {
    const lastReview = memories.get(card);
    return lastReview
      ? algorithm.forgetting_curve(day - lastReview.day, lastReview.state.stability)
      : FIRST_RECALL_PROBABILITY;
  };
  return {
    recall,
    /** An answer takes 8 to 28 seconds, plus 12 seconds to study the card if the learner has forgotten it. */
    answer: (card: string, day: number): { readonly grade: Grade; readonly elapsedMs: number } => {
      const easeRoll = random();
      const grade =
        random() >= recall(card, day) ? 'again' : easeRoll < 0.15 ? 'hard' : easeRoll < 0.9 ? 'good' : 'easy';
      const lastReview = memories.get(card);
      const state = algorithm.next_state(
        lastReview?.state ?? null,
        day - (lastReview?.day ?? day),
        grades.indexOf(grade) + 1,
      );
      memories.set(card, { state, day });
      return { grade, elapsedMs: Math.round(8000 + random() * 20_000) + (grade === 'again' ? 12_000 : 0) };
    },
  };
}
