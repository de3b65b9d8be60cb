/**
 * Finds the answers that led to a finish of a check. Two offline devices, or two tabs of an older release, can each answer
 * the same items of one attempt, and their events are mixed in the log.
 */
import type { EventOf } from '#study/progress/log/event.ts';
import type { LoggedAnswer } from './rows.ts';

type Finish = Pick<EventOf<'checkFinished'>, 'device' | 'right' | 'of'>;

/** One answer for each item, in the order of the items' first answers. `logged` are all answers before the finish. */
export function selectFinishingAnswers(logged: readonly LoggedAnswer[], finish: Finish): readonly LoggedAnswer[] {
  const items = [...new Set(logged.map(({ item }) => item))];
  const likeliest = items.flatMap((item) => likeliestAnswer(logged, item, finish.device) ?? []);
  return withScore(withoutSurplus(likeliest, finish), logged, finish.right);
}

/** A device answers an item only if it has seen no answer to it, so its own answer is the one that it has counted. */
function likeliestAnswer(logged: readonly LoggedAnswer[], item: string, device: string): LoggedAnswer | undefined {
  const answers = logged.filter((answer) => answer.item === item);
  return answers.findLast((answer) => answer.device === device) ?? answers[0];
}

/** Another version of the course may have asked other items, which the finishing device has never seen. */
function withoutSurplus(answers: readonly LoggedAnswer[], { device, of }: Finish): readonly LoggedAnswer[] {
  const ownFirst = answers.toSorted((one, other) => Number(other.device === device) - Number(one.device === device));
  const counted = new Set(ownFirst.slice(0, of));
  return answers.filter((answer) => counted.has(answer));
}

/** The log does not say which tab of a device gave an answer, so answers are exchanged until they give the finish's score. */
function withScore(
  answers: readonly LoggedAnswer[],
  logged: readonly LoggedAnswer[],
  right: number,
): readonly LoggedAnswer[] {
  let missingRight = right - answers.filter(({ isRight }) => isRight).length;
  return answers.map((answer) => {
    const isInTheWay = answer.isRight ? missingRight < 0 : missingRight > 0;
    const opposite = logged.findLast(({ item, isRight }) => item === answer.item && isRight !== answer.isRight);
    if (!isInTheWay || !opposite) return answer;
    missingRight += opposite.isRight ? -1 : 1;
    return opposite;
  });
}
