/** Learners who forget by other weights than the scheduler assumes. The scheduler only ever sees their grades. */
import { default_w, FSRSAlgorithm } from 'ts-fsrs';
import { createRandom } from '#base/random.ts';
import { type Grade, grades, type MemoryState } from '#study/scheduling/memory.ts';

/** The weights of FSRS-6, with first memories (w0 to w3) and their growth (w8) scaled, and another decay (w20). */
const scaled = (first: number, growth: number, decay: number): number[] =>
  default_w
    .map((weight, index) => (index < 4 ? weight * first : index === 8 ? weight + Math.log(growth) : weight))
    .with(20, decay);

/** These were chosen before the first simulation ran. If a test fails, change the scheduler and leave them alone. */
const learnerWeights = {
  /** The published defaults of FSRS-5, whose forgetting curve has another shape. */
  typical: [
    0.40255, 1.18385, 3.173, 15.69105, 7.1949, 0.5345, 1.4604, 0.0046, 1.54575, 0.1192, 1.01925, 1.9395, 0.11, 0.29605,
    2.2698, 0.2315, 2.9898, 0.51655, 0.6621, 0, 0.5,
  ],
  forgetful: scaled(0.6, 0.75, 0.25),
  retentive: scaled(1.5, 1.3, 0.12),
};

type LearnerName = keyof typeof learnerWeights;
export const simulatedLearnerNames = Object.keys(learnerWeights) as LearnerName[];
export type SimulatedLearner = ReturnType<typeof createSimulatedLearner>;

/** How likely the learner knows a card when it is first asked, after reading its section. */
const FIRST_RECALL = 0.7;

export function createSimulatedLearner(name: LearnerName, seed: number) {
  const algorithm = new FSRSAlgorithm({ w: learnerWeights[name] });
  const random = createRandom(seed);
  const memories = new Map<string, { readonly state: MemoryState; readonly day: number }>();
  const recall = (card: string, day: number): number => {
    const last = memories.get(card);
    return last ? algorithm.forgetting_curve(day - last.day, last.state.stability) : FIRST_RECALL;
  };
  return {
    recall,
    /** An answer takes 8 to 28 seconds, and 12 more if the learner has to study a forgotten card. */
    answer: (card: string, day: number): { readonly grade: Grade; readonly elapsedMs: number } => {
      const ease = random();
      const grade = random() >= recall(card, day) ? 'again' : ease < 0.15 ? 'hard' : ease < 0.9 ? 'good' : 'easy';
      const last = memories.get(card);
      const state = algorithm.next_state(last?.state ?? null, day - (last?.day ?? day), grades.indexOf(grade) + 1);
      memories.set(card, { state, day });
      return { grade, elapsedMs: Math.round(8000 + random() * 20_000) + (grade === 'again' ? 12_000 : 0) };
    },
  };
}
