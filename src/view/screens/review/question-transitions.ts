/** The review's state transitions for questions. They're pure, like those in `review-state.ts`. */
import type { EventBody } from '#study/progress/log/event.ts';
import { getSessionCounts } from '#study/scheduling/session.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import type { ScreenTransition } from '#device/services/journal/transition-saver.ts';
import type { QuestionAnswer } from './review-question.ts';
import { askCard, buildUndo, isBusy, recordGrade, type ReviewState } from './review-state.ts';

/** An answer grades the question's card, so it has to wait for the card's `preview` and for the previous step. */
export const canAnswer = (state: ReviewState): boolean => !isBusy(state) && state.preview !== null;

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
): ScreenTransition<ReviewState> | null {
  const { question, questions, answers, preview } = state;
  if (!question || answers.has(question) || !preview || !canAnswer(state)) return null;
  const withAnswer = (answer: QuestionAnswer): ReviewState => ({
    ...state,
    answers: new Map(answers).set(question, answer),
    undos: question.kind === 'drill' ? state.undos : [],
  });

  const { kind, item, module, card } = question;
  const events: EventBody[] =
    kind === 'missed' ? [{ kind: 'questionAnswered', item: item.id, module, card, isRight }] : [];
  // A card is only graded once all of its questions are answered, and gets Good only if they're all correct.
  const siblingQuestions = questions.filter((sibling) => sibling.card === card && sibling !== question);
  if (siblingQuestions.some((sibling) => !answers.has(sibling))) return [withAnswer({ isRight }), ...events];

  const grade = isRight && siblingQuestions.every((sibling) => answers.get(sibling)?.isRight) ? 'good' : 'again';
  const answeredState = withAnswer({ isRight, grading: { grade, preview } });
  const [gradedState, ...gradeEvents] = recordGrade(answeredState, preview, grade, nowMs, now);
  return [kind === 'drill' ? gradedState : { ...gradedState, undos: [] }, ...events, ...gradeEvents];
}

/**
 * Continues after an answered question. If the answer is still being saved, `markStepSaved` updates the counter later.
 */
export const closeQuestion = (state: ReviewState, nowMs: number): ReviewState =>
  askCard(isBusy(state) ? state : { ...state, counts: getSessionCounts(state.session) }, nowMs);

/** Skips an unanswered question, and shows its card instead. A missed question stays missed. */
export function skipQuestion(state: ReviewState, nowMs: number): ReviewState {
  const { question, answers, skippedCards, undos } = state;
  if (!question || answers.has(question)) return state;
  return askCard(
    { ...state, skippedCards: [...skippedCards, question.card], undos: [...undos, buildUndo(state)] },
    nowMs,
  );
}
