/**
 * A key concept is mastered when its lesson, cards, quiz and puzzle are done, and only the learner can undo any of them.
 * Every screen gets a concept's status from here. A course may lack any of the parts, and a concept then only needs the
 * ones it has.
 */
import { groupBy } from '#base/group-by.ts';
import type { Deck, MasteryGoal } from '#content/compiled.ts';
import type { Standing } from '#study/progress/course/standing.ts';
import type { CardRow, PuzzleRow, QuizHistoryRow } from '#study/progress/projections/rows.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { type CardsPart, computeCardsPart } from './cards-part.ts';
import { type LessonPart, computeLessonPart } from './lesson-part.ts';
import { type PuzzlePart, computePuzzlePart } from './puzzle-part.ts';
import { type QuizPart, computeQuizPart } from './quiz-part.ts';
import { listCardsToRefresh } from './refresh.ts';

export type MasteryPart = LessonPart | CardsPart | QuizPart | PuzzlePart;

export interface ConceptMastery {
  readonly concept: MasteryGoal;
  readonly status: 'notStarted' | 'started' | 'mastered';
  /** Whether a mastered concept's cards are being forgotten. It still counts as mastered. */
  readonly needsRefresh: boolean;
  /** The parts that the concept has, in the order lesson, cards, quiz and puzzle. */
  readonly parts: readonly MasteryPart[];
}

/** The fields of a `Collection` that mastery depends on. */
interface MasteryInput {
  readonly deck: Pick<Deck, 'cards' | 'masteryGoals' | 'tombstones'>;
  readonly rows: ReadonlyMap<string, CardRow>;
  readonly studyRows: Standing & { readonly puzzles: readonly PuzzleRow[]; readonly quizHistory: QuizHistoryRow };
  readonly today: StudyDay;
}

/** Returns every key concept, in course order. */
export function computeMastery({ deck, rows, studyRows, today }: MasteryInput): readonly ConceptMastery[] {
  const cardsByConcept = groupBy(deck.cards, ({ keyConcept }) => keyConcept);
  return deck.masteryGoals.map((concept) => {
    const cards = cardsByConcept.get(concept.id) ?? [];
    const retiredCards = deck.tombstones.filter(({ keyConcept }) => keyConcept === concept.id);
    const parts = [
      computeLessonPart(concept, studyRows),
      computeCardsPart(cards, retiredCards, rows),
      computeQuizPart(concept, studyRows.quizHistory, today),
      computePuzzlePart(concept, studyRows.puzzles),
    ].filter((part) => part !== undefined);
    const status = getStatus(parts);
    const needsRefresh = status === 'mastered' && listCardsToRefresh(cards, rows, today).length > 0;
    return { concept, parts, status, needsRefresh };
  });
}

export const findPart = <Kind extends MasteryPart['kind']>(
  { parts }: ConceptMastery,
  kind: Kind,
): Extract<MasteryPart, { kind: Kind }> | undefined =>
  parts.find((part): part is Extract<MasteryPart, { kind: Kind }> => part.kind === kind);

/**
 * Returns the first open part that the learner can work on today. A quiz that was taken today has to wait. So do the
 * cards, because they count through the reviews, so they only come up when nothing else is left.
 */
export function findNextPart({ parts }: ConceptMastery): MasteryPart | undefined {
  const openParts = parts.filter((part) => !part.isDone).filter((part) => part.kind !== 'quiz' || !part.todaysResult);
  return openParts.find(({ kind }) => kind !== 'cards') ?? openParts[0];
}

function getStatus(parts: readonly MasteryPart[]): ConceptMastery['status'] {
  // Another concept's lesson, a check or a puzzle can add one of this concept's cards, which isn't starting it.
  const startingParts = parts.filter(({ kind }) => kind === 'lesson' || kind === 'quiz');
  if (!(startingParts.length > 0 ? startingParts : parts).some(({ isStarted }) => isStarted)) return 'notStarted';
  return parts.every(({ isDone }) => isDone) ? 'mastered' : 'started';
}

export const countConcepts = (masteries: readonly ConceptMastery[], status: ConceptMastery['status']): number =>
  masteries.filter((mastery) => mastery.status === status).length;
