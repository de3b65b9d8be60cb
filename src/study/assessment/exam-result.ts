/** Breaks down an exam's result by key concept, and by the sections that teach its misses. */
import { groupBy } from '#base/group-by.ts';
import type { AssessedConcept, Assessment } from './assessment.ts';
import type { Attempt } from './attempt.ts';
import { listAnswersBySection } from './reading-list.ts';

export interface ConceptResult {
  readonly concept: AssessedConcept;
  /** Its questions in this attempt. `number` is the question's 1-based position. */
  readonly answers: readonly { readonly number: number; readonly isRight: boolean }[];
  /** `undefined` if there's no previous attempt, or it didn't cover the concept. */
  readonly previous: { readonly right: number; readonly of: number } | undefined;
  /** How many more answers are correct than in the previous attempt, or 0 if the two can't be compared. */
  readonly change: number;
}

/** Returns the results in course order, for the concepts that the attempt covered. */
export function listConceptResults(
  { concepts }: Assessment,
  attempt: Attempt,
  previousAttempt: Attempt | undefined,
): readonly ConceptResult[] {
  return concepts.flatMap((concept) => {
    const answers = selectAnswers(attempt, concept);
    const previousAnswers = previousAttempt ? selectAnswers(previousAttempt, concept) : [];
    if (answers.length === 0) return [];
    const previous =
      previousAnswers.length > 0 ? { right: countRight(previousAnswers), of: previousAnswers.length } : undefined;
    const change = previous?.of === answers.length ? countRight(answers) - previous.right : 0;
    return { concept, answers, previous, change };
  });
}

export const countMisses = ({ answers }: ConceptResult): number => answers.length - countRight(answers);

/** Lists the sections that teach the missed questions, most misses first. `sections` is in course order, for ties. */
export function countMissesBySection<Section extends { readonly id: string }>(
  attempt: Attempt,
  assessment: Assessment,
  sections: readonly Section[],
): readonly { readonly section: Section; readonly missCount: number }[] {
  const misses = listAnswersBySection(attempt, assessment).filter(({ isRight }) => !isRight);
  const missesBySection = groupBy(misses, ({ section }) => section);
  return sections
    .map((section) => ({ section, missCount: missesBySection.get(section.id)?.length ?? 0 }))
    .filter(({ missCount }) => missCount > 0)
    .sort((a, b) => b.missCount - a.missCount);
}

const selectAnswers = ({ answers }: Attempt, { id }: AssessedConcept): ConceptResult['answers'] =>
  answers.flatMap(({ keyConcept, isRight }, index) => (keyConcept === id ? { number: index + 1, isRight } : []));

const countRight = (answers: ConceptResult['answers']): number => answers.filter(({ isRight }) => isRight).length;
