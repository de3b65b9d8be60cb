/** What the actions share whose answer is picked from options, targets or positions. */
import type { StepOption } from '#content/actions/action-rules.ts';
import { blamedOption, type Picked } from '#content/actions/options.ts';
import type { AskOf } from '#content/lessons/step.ts';
import type { Reader } from '../action-authoring.ts';
import { withShuffledOptions } from '#authoring/compile/shuffle-options.ts';
import { type ContentIssue, issueIf, type Located, partAt, asStyle } from '../issue.ts';
import { repeatedIds } from '#authoring/lint/id-rules.ts';
import { placeIssues } from '../lint/options.ts';

type Listed = AskOf<'choose' | 'predict'>;

const isSeveral = (ask: Listed): boolean => (ask as AskOf<'choose'>).isSeveral === true;

/** All that is the same for the actions which show their `options` as a list of buttons. */
export const listOfOptions = {
  textsRead: ({ options }: Listed): readonly string[] => options.map(({ text }) => text),
  issues: (ask: Located<Listed>): readonly ContentIssue[] => [
    ...placeIssues(partAt(ask, 'options', ask.value.options)),
    ...optionIssues(ask, ask.value.options, isSeveral(ask.value) ? 'several' : 'one'),
    ...unseenPictures(ask, ask.value.options, isSeveral(ask.value)),
  ],
  shuffled: <Asked extends Listed>(ask: Asked, seed: string): Asked =>
    ask.isOrdered ? ask : withShuffledOptions(ask, seed),
  wrongAnswers: (ask: Listed): readonly Picked[] => wrongPicks(ask.options, isSeveral(ask)),
  askForReason: (ask: Listed, picked: Picked): string => reasonWanted(ask.options, picked, isSeveral(ask)),
  enter: async (reader: Reader, ask: Listed, picked: Picked): Promise<void> => {
    const isPicked = ask.options.map(({ id }) => picked.includes(id));
    if (!isSeveral(ask)) return reader.pressInGroup('Your answer', isPicked.indexOf(true));
    for (const [index, isMarked] of isPicked.entries()) await reader.mark(index, isMarked);
    return reader.press('Submit');
  },
};

/** `mayBeRight` says how many of the options may be right. At least one has to be, and at least one must not. */
export function optionIssues(
  ask: Located<unknown>,
  options: readonly StepOption[],
  mayBeRight: 'one' | 'several',
): readonly ContentIssue[] {
  const right = options.filter(({ isRight }) => isRight).length;
  const isFair = mayBeRight === 'several' ? right > 0 && right < options.length : right === 1;
  const wanted = mayBeRight === 'one' ? 'exactly one' : 'some, but not on all';
  return [
    ...repeatedIds(ask, '', options),
    ...issueIf(!isFair, ask, '', `${right} of ${options.length} answers are right; set "isRight": true on ${wanted}`),
  ];
}

/** A picture of an option is only shown while the question stays open after that mistake. */
export function unseenPictures(
  ask: Located<unknown>,
  options: readonly StepOption[],
  needsAll: boolean,
): readonly ContentIssue[] {
  if (needsAll) return [];
  const reason = (id: string, isRight = false): string =>
    isRight
      ? `the picture of the right answer “${id}” belongs in the step’s “after”`
      : `the picture of “${id}” is never shown, because with two answers a miss goes straight on to the right one`;
  return asStyle(
    options.flatMap(({ id, isRight, picture }) =>
      issueIf(picture !== undefined && (isRight === true || options.length === 2), ask, '', reason(id, isRight)),
    ),
  );
}

/** Each wrong option, or if all right ones are needed, these with one too many or one too few. */
export function wrongPicks(options: readonly StepOption[], needsAll: boolean): readonly Picked[] {
  const right = options.flatMap(({ id, isRight }) => (isRight ? id : []));
  const tooMany = options.flatMap(({ id, isRight }) => (isRight ? [] : [needsAll ? [...right, id] : [id]]));
  const tooFew = needsAll && right.length > 1 ? right.map((id) => right.filter((other) => other !== id)) : [];
  return [...tooMany, ...tooFew];
}

export function reasonWanted(options: readonly StepOption[], picked: Picked, needsAll: boolean): string {
  const { id, isRight } = blamedOption(options, picked, needsAll) ?? {};
  return isRight
    ? `“${id}” needs a “why” for whoever leaves it out`
    : `the wrong answer “${id}” needs a “why”, which says what would happen`;
}
