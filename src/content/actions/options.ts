/** Helpers for the actions whose answer is picked from a list of options, targets or dial positions. */
import { formatList } from '#base/format-list.ts';
import type { Marking, StepOption } from './action-rules.ts';
import type { PictureChange } from '#content/figures/picture.ts';
import type { StepAction } from '#content/lessons/step.ts';

/** The IDs of the options that the learner picked. */
export type PickedIds = readonly string[];

/**
 * Builds the marking rules for an action with options. If `requiresAll` returns true, the learner has to pick exactly
 * the correct options. Otherwise, they pick one option, and any correct one will do.
 */
export function createOptionMarking<Action extends StepAction>(
  getOptions: (ask: Action) => readonly StepOption[],
  requiresAll: (ask: Action) => boolean = () => false,
): Marking<Action, PickedIds> {
  const getCorrectIds = (ask: Action): PickedIds => getOptions(ask).flatMap(({ id, isRight }) => (isRight ? id : []));
  const getSolution = (ask: Action): PickedIds =>
    requiresAll(ask) ? getCorrectIds(ask) : getCorrectIds(ask).slice(0, 1);
  return {
    options: getOptions,
    solution: getSolution,
    isRight: (ask, pickedIds) =>
      pickedIds.length === getSolution(ask).length && pickedIds.every((id) => getCorrectIds(ask).includes(id)),
    mistake: (ask, pickedIds) => {
      const feedbackOption = findFeedbackOption(getOptions(ask), pickedIds, requiresAll(ask));
      return { why: feedbackOption?.why, change: feedbackOption?.picture };
    },
    hasOneTry: (ask) => !requiresAll(ask) && getOptions(ask).length === 2,
    toLog: (pickedIds) => pickedIds.join(' '),
    fromLog: (choice) => choice.split(' ').filter(Boolean),
  };
}

/**
 * Finds the option that explains a wrong answer. The candidates are the wrong options that were picked and then, if
 * `requiresAll`, the correct ones that were missed. Returns the first with a `why`, or else the first candidate.
 */
export function findFeedbackOption(
  options: readonly StepOption[],
  pickedIds: PickedIds,
  requiresAll: boolean,
): StepOption | undefined {
  const wrongPicks = options.filter(({ id, isRight }) => !isRight && pickedIds.includes(id));
  const missedOptions = options.filter(({ id, isRight }) => requiresAll && isRight && !pickedIds.includes(id));
  return [...wrongPicks, ...missedOptions].find(({ why }) => why) ?? wrongPicks[0] ?? missedOptions[0];
}

export const listOptionPictureChanges = (options: readonly StepOption[]): readonly PictureChange[] =>
  options.flatMap(({ picture }) => picture ?? []);

/**
 * Lists the correct options in a sentence, such as "A, B and C." No full stop is added if the last option already ends
 * in one or in a question mark.
 */
export function describeCorrectOptions(options: readonly StepOption[], conjunction: 'and' | 'or'): string {
  const texts = options.flatMap(({ text, isRight }) => (isRight ? text : []));
  // Without quotation marks, several long phrases would run together into a garbled sentence.
  const needsQuotes = texts.length > 1 && texts.some((text) => text.split(' ').length > 2 && !text.includes('“'));
  const phrases = needsQuotes ? texts.map((text) => `“${text}”`) : texts;
  const sentence = formatList(phrases, conjunction);
  return /[.?]”?$/.test(sentence) ? sentence : `${sentence}.`;
}
