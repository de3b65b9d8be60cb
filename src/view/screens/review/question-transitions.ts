/** The transitions of a review that concern its questions. They're pure, like those in `review-state.ts`. */
import type { EventBody } from '#study/progress/log/event.ts';
import { getFirstGrades, getSessionCounts } from '#study/scheduling/session.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import type { QuestionAnswer, ReviewQuestion } from './review-question.ts';
import { askCard, buildUndo, type PendingReviewStep, recordGrade, type ReviewState } from './review-state.ts';

/** A question in a card's place has to wait for that card's due days, and for the previous answer to be saved. */
export const canAnswer = ({ question, preview, isWriting }: ReviewState): boolean =>
  !isWriting && (question?.kind === 'quiz' || preview !== null);

/**
 * Records the answer, and leaves the question open for its explanation. Only a drill's answer can be undone, because the
 * learner has now seen the solution, and could otherwise turn a miss into a right answer.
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
  if (question.kind === 'quiz' || !preview) return { state: withAnswer({ isRight }), events: [] };

  const { kind, item, module, card } = question;
  const events: EventBody[] =
    kind === 'missed' ? [{ kind: 'questionAnswered', item: item.id, module, card, isRight }] : [];
  const others = questions.filter((other) => other.card === card && other !== question);
  if (others.some((other) => !answers.has(other))) {
    return { state: { ...withAnswer({ isRight }), isWriting: true }, events };
  }

  const grade = isRight && others.every((other) => answers.get(other)?.isRight) ? 'good' : 'again';
  const step = recordGrade(withAnswer({ isRight, grading: { grade, preview } }), preview, grade, nowMs, now);
  return kind === 'drill' ? step : { state: { ...step.state, undos: [] }, events: [...events, ...step.events] };
}

/** Goes on from an answered question. */
export const closeQuestion = (state: ReviewState, nowMs: number): ReviewState =>
  askCard(state.isWriting ? state : { ...state, counts: getSessionCounts(state.session) }, nowMs);

/** Leaves an unanswered question for its card or, after the last card, for the summary. A missed question stays missed. */
export function skipQuestion(state: ReviewState, nowMs: number): ReviewState {
  const { question, answers, skippedCards, undos } = state;
  if (!question || answers.has(question)) return state;
  return askCard(
    { ...state, skippedCards: [...skippedCards, question.card], undos: [...undos, buildUndo(state)] },
    nowMs,
  );
}

/** The quiz question that may follow the last card. There's none if its own card was set aside or never reached. */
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
