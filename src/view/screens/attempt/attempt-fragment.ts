/** Converts between the screen's state and the URL's fragment, so that Back and a reload return to the same place. */
import { assessmentRules } from '#study/assessment/assessment.ts';
import { findOpenAttempt, hasAnswerTo, type Attempt } from '#study/assessment/attempt.ts';
import { restoreAnsweredItem } from './attempt-item.ts';
import { closeAttempt, findAttemptItem, type AttemptPage, type AttemptState } from './attempt-state.ts';

/**
 * Returns a page of the attempt if no question is open, and otherwise the answered item's ID. A variant uses the ID of
 * the last scored answer. The start page and an unanswered item have an empty fragment.
 */
export function getAttemptFragment({ open, attempt, page }: AttemptState): string {
  if (open === null) return attempt ? formatPageFragment(attempt.attempt, page) : '';
  if (open.isVariant) return attempt?.answers.at(-1)?.item ?? '';
  return open.given ? open.item.id : '';
}

/**
 * Shows the answered item or the page of a finished attempt that a fragment refers to. An empty fragment goes from a
 * result back to the start page. Any other fragment is ignored, so it can't take the learner away from an open
 * question.
 */
export function openAttemptFragment(state: AttemptState, fragment: string): AttemptState {
  const { assessment, attempts, open } = state;
  // A page's fragment is `<attempt ID>` or `<attempt ID>/<page>`.
  const [attemptId, pageName] = fragment.split('/');
  const finishedAttempt = attempts?.find(({ attempt: id, result }) => id === attemptId && result !== null);
  if (finishedAttempt) {
    const isSameAttempt = finishedAttempt.attempt === state.attempt?.attempt;
    return {
      ...state,
      attempt: finishedAttempt,
      previousPage: isSameAttempt ? state.page : 'result',
      page: parseAttemptPage(pageName, finishedAttempt, assessmentRules[assessment.kind].offersRetry),
      open: null,
      interruption: isSameAttempt ? state.interruption : null,
    };
  }
  const answeredState = open?.item.id === fragment ? undefined : openAnsweredItem(state, fragment);
  if (answeredState) return answeredState;
  return fragment === '' && state.attempt?.result && open === null ? closeAttempt(state, null) : state;
}

/** Shows the feedback on an item, from the newest attempt that answered it and wasn't abandoned. */
function openAnsweredItem(state: AttemptState, itemId: string): AttemptState | undefined {
  const { assessment, attempts } = state;
  if (!attempts || !assessmentRules[assessment.kind].hasInstantFeedback) return undefined;
  const attempt = attempts
    .filter((row) => row.result !== null || row === findOpenAttempt(attempts))
    .find((row) => hasAnswerTo(row, itemId));
  const answer = attempt?.answers.find(({ item }) => item === itemId);
  const item = findAttemptItem(state, itemId);
  const answeredItem = attempt && answer && item && restoreAnsweredItem(attempt, item, answer);
  return answeredItem && { ...state, attempt, open: answeredItem };
}

/**
 * `name` is the part of the fragment after the attempt's ID and a slash. "answers" opens the first missed question, or
 * question 1 if none was missed. Falls back to the result if the page doesn't exist.
 */
function parseAttemptPage(name: string | undefined, { answers }: Attempt, offersRetry: boolean): AttemptPage {
  const firstMissedIndex = answers.findIndex(({ isRight }) => !isRight);
  if (name === 'retry') return offersRetry && firstMissedIndex >= 0 ? 'retry' : 'result';
  const questionNumber = name === 'answers' ? Math.max(0, firstMissedIndex) + 1 : Number(name);
  return answers[questionNumber - 1] ? questionNumber : 'result';
}

const formatPageFragment = (attemptId: string, page: AttemptPage): string =>
  page === 'result' ? attemptId : `${attemptId}/${page}`;
