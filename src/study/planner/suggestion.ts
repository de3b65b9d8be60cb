/** Chooses the one thing that Progress suggests doing next. */
import { type ConceptMastery, type MasteryPart, findNextPart, findPart } from '#study/progress/mastery/mastery.ts';
import type { CourseStep } from '#study/progress/course/next-step.ts';
import type { DayOverview } from './day-overview.ts';
import type { RedoSuggestion } from './redo.ts';
import type { OpenTask } from './tasks.ts';

export interface PartSuggestion {
  readonly kind: 'part';
  readonly mastery: ConceptMastery;
  readonly part: MasteryPart;
}

export type Suggestion =
  | { readonly kind: 'task'; readonly task: OpenTask }
  | ({ readonly kind: 'redo' } & RedoSuggestion)
  | PartSuggestion
  | { readonly kind: 'step'; readonly step: CourseStep };

/**
 * Today's first open task always comes first, so that the two screens agree. After that, the order is a section to
 * redo, a quiz or puzzle, and the course's next step.
 */
export function chooseSuggestion(
  { plan, offers }: Pick<DayOverview, 'plan' | 'offers'>,
  masteries: readonly ConceptMastery[],
): Suggestion | undefined {
  const [task] = plan.open;
  if (task) return { kind: 'task', task };
  return (
    offers.find((offer) => offer.kind === 'redo') ??
    listPartSuggestions(masteries)[0] ??
    (plan.step ? { kind: 'step', step: plan.step } : undefined)
  );
}

/**
 * Lists the next quiz or puzzle of each concept whose lesson is done: failed quizzes first, starting with the weakest,
 * and then the rest in course order. A quiz that was taken today isn't listed.
 */
function listPartSuggestions(masteries: readonly ConceptMastery[]): readonly PartSuggestion[] {
  return masteries
    .flatMap((mastery): readonly PartSuggestion[] => {
      const part = findNextPart(mastery);
      return part?.kind === 'quiz' || part?.kind === 'puzzle' ? [{ kind: 'part', mastery, part }] : [];
    })
    .sort((a, b) => rankByFailure(a.part) - rankByFailure(b.part));
}

/** Returns the concept with the lowest score among the failed quizzes, or the earliest one if there's a tie. */
export function findWeakestConcept(masteries: readonly ConceptMastery[]): ConceptMastery | undefined {
  const rank = (mastery: ConceptMastery): number => rankByFailure(findPart(mastery, 'quiz'));
  return masteries.filter((mastery) => rank(mastery) < NOT_FAILED).sort((a, b) => rank(a) - rank(b))[0];
}

const NOT_FAILED = 1;

/** A failed quiz ranks by its share of correct answers, which puts it before any other part. */
const rankByFailure = (part: MasteryPart | undefined): number =>
  part?.kind === 'quiz' && part.result?.passed === false ? part.result.right / part.result.of : NOT_FAILED;
