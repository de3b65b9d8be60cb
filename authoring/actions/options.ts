/** Authoring support shared by the actions whose answer is picked from options, targets or dial positions. */
import type { StepOption } from '#content/actions/action-rules.ts';
import { findFeedbackOption, type PickedIds } from '#content/actions/options.ts';
import type { StepActionOf } from '#content/lessons/step.ts';
import type { StepDriver } from '../action-authoring.ts';
import { shuffleQuestionOptions } from '#authoring/compile/shuffle-options.ts';
import { type ContentIssue, issueIf, type Located, locateChild, markAsStyle } from '../issue.ts';
import { checkDuplicateIds } from '#authoring/lint/id-rules.ts';
import { checkOptionCrossReferences } from '../lint/options.ts';

type OptionListAction = StepActionOf<'choose' | 'predict'>;

const isMultiSelect = (ask: OptionListAction): boolean => (ask as StepActionOf<'choose'>).isSeveral === true;

/** The shared implementation for actions that show their `options` as a list of buttons. */
export const optionListAuthoring = {
  textsRead: ({ options }: OptionListAction): readonly string[] => options.map(({ text }) => text),
  issues: (ask: Located<OptionListAction>): readonly ContentIssue[] => [
    ...checkOptionCrossReferences(locateChild(ask, 'options', ask.value.options)),
    ...checkStepOptions(ask, ask.value.options, isMultiSelect(ask.value) ? 'several' : 'one'),
    ...checkUnseenOptionPictures(ask, ask.value.options, isMultiSelect(ask.value)),
  ],
  shuffled: <Action extends OptionListAction>(ask: Action, seed: string): Action =>
    ask.isOrdered ? ask : shuffleQuestionOptions(ask, seed),
  wrongAnswers: (ask: OptionListAction): readonly PickedIds[] => listWrongPicks(ask.options, isMultiSelect(ask)),
  describeMissingReason: (ask: OptionListAction, pickedIds: PickedIds): string =>
    describeMissingReason(ask.options, pickedIds, isMultiSelect(ask)),
  enter: async (driver: StepDriver, ask: OptionListAction, pickedIds: PickedIds): Promise<void> => {
    const pickedFlags = ask.options.map(({ id }) => pickedIds.includes(id));
    if (!isMultiSelect(ask)) return driver.pressInGroup('Your answer', pickedFlags.indexOf(true));
    for (const [index, isMarked] of pickedFlags.entries()) await driver.mark(index, isMarked);
    return driver.press('Submit');
  },
};

/**
 * Checks for duplicate IDs, and that the number of correct options fits `allowedCorrect`. Even with `several`, at least
 * one option must be correct and at least one must be wrong.
 */
export function checkStepOptions(
  ask: Located<unknown>,
  options: readonly StepOption[],
  allowedCorrect: 'one' | 'several',
): readonly ContentIssue[] {
  const correctCount = options.filter(({ isRight }) => isRight).length;
  const isCountValid =
    allowedCorrect === 'several' ? correctCount > 0 && correctCount < options.length : correctCount === 1;
  const expectedCount = allowedCorrect === 'one' ? 'exactly one' : 'some, but not on all';
  return [
    ...checkDuplicateIds(ask, '', options),
    ...issueIf(
      !isCountValid,
      ask,
      '',
      `${correctCount} of ${options.length} answers are right; set "isRight": true on ${expectedCount}`,
    ),
  ];
}

/**
 * Reports option pictures that are never shown. A picture only appears if its option is wrong and the question stays
 * open after that mistake, which takes at least three options. Skips questions with `needsAllCorrect` (multi-select).
 */
export function checkUnseenOptionPictures(
  ask: Located<unknown>,
  options: readonly StepOption[],
  needsAllCorrect: boolean,
): readonly ContentIssue[] {
  if (needsAllCorrect) return [];
  const describeProblem = (id: string, isRight = false): string =>
    isRight
      ? `the picture of the right answer “${id}” belongs in the step’s “after”`
      : `the picture of “${id}” is never shown, because with two answers a miss goes straight on to the right one`;
  return markAsStyle(
    options.flatMap(({ id, isRight, picture }) =>
      issueIf(
        picture !== undefined && (isRight === true || options.length === 2),
        ask,
        '',
        describeProblem(id, isRight),
      ),
    ),
  );
}

/**
 * Returns each wrong option as an answer. With `needsAllCorrect` (multi-select), it instead returns every non-empty
 * answer that differs from the correct set by one option.
 */
export function listWrongPicks(options: readonly StepOption[], needsAllCorrect: boolean): readonly PickedIds[] {
  const correctIds = options.flatMap(({ id, isRight }) => (isRight ? id : []));
  const withWrongOption = options.flatMap(({ id, isRight }) =>
    isRight ? [] : [needsAllCorrect ? [...correctIds, id] : [id]],
  );
  const withoutCorrectOption =
    needsAllCorrect && correctIds.length > 1
      ? correctIds.map((id) => correctIds.filter((otherId) => otherId !== id))
      : [];
  return [...withWrongOption, ...withoutCorrectOption];
}

/** Returns a message that tells the author which option needs a `why` to explain this wrong answer. */
export function describeMissingReason(
  options: readonly StepOption[],
  pickedIds: PickedIds,
  needsAllCorrect: boolean,
): string {
  const { id, isRight } = findFeedbackOption(options, pickedIds, needsAllCorrect) ?? {};
  return isRight
    ? `“${id}” needs a “why” for whoever leaves it out`
    : `the wrong answer “${id}” needs a “why”, which says what would happen`;
}
