/** The review's state transitions for questions. They're pure, like those in `review-state.ts`. */
import type { EventBody } from '#study/progress/log/event.ts';
import { getFirstGrades, getSessionCounts } from '#study/scheduling/session.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import type { QuestionAnswer, ReviewQuestion } from './review-question.ts';
import { askCard, buildUndo, type PendingReviewStep, recordGrade, type ReviewState } from './review-state.ts';

/**
 * A question can't be answered until the previous answer is saved. If it replaces a card, the answer grades that card,
 * so the card's `preview` must have loaded too.
 */
export const canAnswer = ({ question, preview, isWriting }: ReviewState): boolean =>
  !isWriting && (question?.kind === 'quiz' || preview !== null);

/**
 * Records the answer, and leaves the question open to show its explanation. Returns `null` if no question can be
 * answered now.
 *
 * Only a drill's answer can be undone. Any other answer clears the undo history, because the learner has now seen the
 * solution and could turn a miss into a correct answer.
 */
export function answerQuestion(
  state: ReviewState,
  isRight: boolean,
  nowMs: number,
  now: Instant,
): PendingReviewStep | null {
  const { question, questions, answers, preview } = state;
  if (!question || answers.has(question) || !canAnswer(state)) return null;
  const withAnswer = (answer: QuestionAnswer): ReviewState => ({
    ...state,
    answers: new Map(answers).set(question, answer),
    undos: question.kind === 'drill' ? state.undos : [],
  });
  // A quiz answer isn't logged. (`canAnswer` has already ensured that the other kinds have a preview.)
  if (question.kind === 'quiz' || !preview) return { state: withAnswer({ isRight }), events: [] };

  const { kind, item, module, card } = question;
  const events: EventBody[] =
    kind === 'missed' ? [{ kind: 'questionAnswered', item: item.id, module, card, isRight }] : [];
  // A card is only graded once all of its questions are answered, and gets Good only if they're all correct.
  const siblingQuestions = questions.filter((sibling) => sibling.card === card && sibling !== question);
  if (siblingQuestions.some((sibling) => !answers.has(sibling))) {
    return { state: { ...withAnswer({ isRight }), isWriting: true }, events };
  }

  const grade = isRight && siblingQuestions.every((sibling) => answers.get(sibling)?.isRight) ? 'good' : 'again';
  const step = recordGrade(withAnswer({ isRight, grading: { grade, preview } }), preview, grade, nowMs, now);
  return kind === 'drill' ? step : { state: { ...step.state, undos: [] }, events: [...events, ...step.events] };
}

/**
 * Continues after an answered question. If the answer is still being saved, `markStepSaved` updates the counter later.
 */
export const closeQuestion = (state: ReviewState, nowMs: number): ReviewState =>
  askCard(state.isWriting ? state : { ...state, counts: getSessionCounts(state.session) }, nowMs);

/**
 * Skips an unanswered question, and shows its card instead (or the summary, for a quiz question). A missed question
 * stays missed.
 */
export function skipQuestion(state: ReviewState, nowMs: number): ReviewState {
  const { question, answers, skippedCards, undos } = state;
  if (!question || answers.has(question)) return state;
  return askCard(
    { ...state, skippedCards: [...skippedCards, question.card], undos: [...undos, buildUndo(state)] },
    nowMs,
  );
}

/**
 * Returns the quiz question to ask after the last card, unless it's been answered or skipped. Its card must have been
 * graded in this review.
 */
export function findPendingQuiz({
  questions,
  answers,
  skippedCards,
  session,
}: ReviewState): ReviewQuestion | undefined {
  const quiz = questions.find(({ kind }) => kind === 'quiz');
  if (!quiz || answers.has(quiz) || skippedCards.includes(quiz.card)) return undefined;
  return getFirstGrades(session).has(quiz.card) ? quiz : undefined;
}
