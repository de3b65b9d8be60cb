/** What the actions share whose answer is picked from options, targets or positions. */
import type { StepOption } from '#content/actions/action-rules.ts';
import { findFeedbackOption, type PickedIds } from '#content/actions/options.ts';
import type { StepActionOf } from '#content/lessons/step.ts';
import type { StepDriver } from '../action-authoring.ts';
import { shuffleQuestionOptions } from '#authoring/compile/shuffle-options.ts';
import { type ContentIssue, issueIf, type Located, locateChild, markAsStyle } from '../issue.ts';
import { checkDuplicateIds } from '#authoring/lint/id-rules.ts';
import { checkOptionCrossReferences } from '../lint/options.ts';

type Listed = StepActionOf<'choose' | 'predict'>;

const isSeveral = (ask: Listed): boolean => (ask as StepActionOf<'choose'>).isSeveral === true;

/** All that is the same for the actions which show their `options` as a list of buttons. */
export const optionListAuthoring = {
  textsRead: ({ options }: Listed): readonly string[] => options.map(({ text }) => text),
  issues: (ask: Located<Listed>): readonly ContentIssue[] => [
    ...checkOptionCrossReferences(locateChild(ask, 'options', ask.value.options)),
    ...checkStepOptions(ask, ask.value.options, isSeveral(ask.value) ? 'several' : 'one'),
    ...checkUnseenOptionPictures(ask, ask.value.options, isSeveral(ask.value)),
  ],
  shuffled: <Asked extends Listed>(ask: Asked, seed: string): Asked =>
    ask.isOrdered ? ask : shuffleQuestionOptions(ask, seed),
  wrongAnswers: (ask: Listed): readonly PickedIds[] => listWrongPicks(ask.options, isSeveral(ask)),
  askForReason: (ask: Listed, picked: PickedIds): string => describeMissingReason(ask.options, picked, isSeveral(ask)),
  enter: async (reader: StepDriver, ask: Listed, picked: PickedIds): Promise<void> => {
    const isPicked = ask.options.map(({ id }) => picked.includes(id));
    if (!isSeveral(ask)) return reader.pressInGroup('Your answer', isPicked.indexOf(true));
    for (const [index, isMarked] of isPicked.entries()) await reader.mark(index, isMarked);
    return reader.press('Submit');
  },
};

/** `mayBeRight` says how many of the options may be right. At least one has to be, and at least one must not. */
export function checkStepOptions(
  ask: Located<unknown>,
  options: readonly StepOption[],
  mayBeRight: 'one' | 'several',
): readonly ContentIssue[] {
  const right = options.filter(({ isRight }) => isRight).length;
  const isFair = mayBeRight === 'several' ? right > 0 && right < options.length : right === 1;
  const wanted = mayBeRight === 'one' ? 'exactly one' : 'some, but not on all';
  return [
    ...checkDuplicateIds(ask, '', options),
    ...issueIf(!isFair, ask, '', `${right} of ${options.length} answers are right; set "isRight": true on ${wanted}`),
  ];
}

/** A picture of an option is only shown while the question stays open after that mistake. */
export function checkUnseenOptionPictures(
  ask: Located<unknown>,
  options: readonly StepOption[],
  needsAll: boolean,
): readonly ContentIssue[] {
  if (needsAll) return [];
  const reason = (id: string, isRight = false): string =>
    isRight
      ? `the picture of the right answer “${id}” belongs in the step’s “after”`
      : `the picture of “${id}” is never shown, because with two answers a miss goes straight on to the right one`;
  return markAsStyle(
    options.flatMap(({ id, isRight, picture }) =>
      issueIf(picture !== undefined && (isRight === true || options.length === 2), ask, '', reason(id, isRight)),
    ),
  );
}

/** Each wrong option, or if all right ones are needed, these with one too many or one too few. */
export function listWrongPicks(options: readonly StepOption[], needsAll: boolean): readonly PickedIds[] {
  const right = options.flatMap(({ id, isRight }) => (isRight ? id : []));
  const tooMany = options.flatMap(({ id, isRight }) => (isRight ? [] : [needsAll ? [...right, id] : [id]]));
  const tooFew = needsAll && right.length > 1 ? right.map((id) => right.filter((other) => other !== id)) : [];
  return [...tooMany, ...tooFew];
}

export function describeMissingReason(options: readonly StepOption[], picked: PickedIds, needsAll: boolean): string {
  const { id, isRight } = findFeedbackOption(options, picked, needsAll) ?? {};
  return isRight
    ? `“${id}” needs a “why” for whoever leaves it out`
    : `the wrong answer “${id}” needs a “why”, which says what would happen`;
}
