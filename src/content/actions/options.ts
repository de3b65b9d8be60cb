/** What the actions share whose answer is picked from options, targets or positions. */
import type { Marking, StepOption } from './action-rules.ts';
import type { PictureChange } from '#content/figures/picture.ts';
import type { StepAction } from '#content/lessons/step.ts';

/** The ids of what the reader has picked. */
export type PickedIds = readonly string[];

/** If `needsAll`, an answer has to hold every right option and no other. Otherwise any one right option will do. */
export function createOptionMarking<Asked extends StepAction>(
  optionsOf: (ask: Asked) => readonly StepOption[],
  needsAll: (ask: Asked) => boolean = () => false,
): Marking<Asked, PickedIds> {
  const rightIds = (ask: Asked): PickedIds => optionsOf(ask).flatMap(({ id, isRight }) => (isRight ? id : []));
  const solution = (ask: Asked): PickedIds => (needsAll(ask) ? rightIds(ask) : rightIds(ask).slice(0, 1));
  return {
    options: optionsOf,
    solution,
    isRight: (ask, picked) =>
      picked.length === solution(ask).length && picked.every((id) => rightIds(ask).includes(id)),
    mistake: (ask, picked) => {
      const blamed = findFeedbackOption(optionsOf(ask), picked, needsAll(ask));
      return { why: blamed?.why, change: blamed?.picture };
    },
    hasOneTry: (ask) => !needsAll(ask) && optionsOf(ask).length === 2,
    toLog: (picked) => picked.join(' '),
    fromLog: (choice) => choice.split(' ').filter(Boolean),
  };
}

/** The option whose reason answers a miss: one that was wrongly picked, or else a right one that was left out. */
export function findFeedbackOption(
  options: readonly StepOption[],
  picked: PickedIds,
  needsAll: boolean,
): StepOption | undefined {
  const wrong = options.filter(({ id, isRight }) => !isRight && picked.includes(id));
  const missed = options.filter(({ id, isRight }) => needsAll && isRight && !picked.includes(id));
  return [...wrong, ...missed].find(({ why }) => why) ?? wrong[0] ?? missed[0];
}

export const listOptionPictureChanges = (options: readonly StepOption[]): readonly PictureChange[] =>
  options.flatMap(({ picture }) => picture ?? []);

/** The right options as a sentence with one full stop. */
export function describeCorrectOptions(options: readonly StepOption[], joinedBy: 'and' | 'or'): string {
  const texts = options.flatMap(({ text, isRight }) => (isRight ? text : []));
  // Several phrases would run together into a broken sentence.
  const needsQuotes = texts.length > 1 && texts.some((text) => text.split(' ').length > 2 && !text.includes('“'));
  const right = needsQuotes ? texts.map((text) => `“${text}”`) : texts;
  const last = right.pop() ?? '';
  const words = right.length === 0 ? last : `${right.join(', ')} ${joinedBy} ${last}`;
  return /[.?]”?$/.test(words) ? words : `${words}.`;
}
