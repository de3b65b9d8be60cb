/** Recognises the English column names and JSON keys that multiple-choice files use. */
import { groupBy } from '#base/group-by.ts';
import { findColumnRole } from '#optional/card-files/rules/table/column-names.ts';

/** "correctAnswer", "correct_answer" and "Correct answer (1-4)" are the same name. */
export const normaliseQuizName = (name: string): string =>
  name
    .slice(0, 60)
    .toLowerCase()
    .replaceAll(/\(.*\)|[^\p{L}\p{N}]/gu, '');

const WRONG_NAMES_SOURCE = '(?:incorrect|wrong)(?:answer|option|choice)s?|distractors?';
const LIST_NAMES_SOURCE = `(?:answer|possible|all|multiple)?(?:options|choices|answers)(?:list)?|alternatives|variants|${WRONG_NAMES_SOURCE}`;
const LIST_NAME_PATTERN = new RegExp(`^(?:${LIST_NAMES_SOURCE})$`);
const WRONG_NAME_PATTERN = /^(?:incorrect|wrong|distractor)/;
/** Matches a normalised name such as "b", "optionb" or "answer2", and captures its letter or digit. */
const OPTION_NAME_PATTERN = new RegExp(
  `^(?:${LIST_NAMES_SOURCE})?(?:option|opt|choice|answer|ans|wrong|incorrect)?([a-h]|\\d)(?:correct)?$`,
);

/** Whether the name says that its options leave out the correct one, as "incorrect_answers" does. */
export const isWrongOptionName = (name: string): boolean => WRONG_NAME_PATTERN.test(normaliseQuizName(name));

export const isOptionListName = (name: string): boolean => LIST_NAME_PATTERN.test(normaliseQuizName(name));

/** Returns the letter or digit in a name such as "B", "Option B" or "answer_2". */
export const parseOptionLabel = (name: string): string | undefined =>
  OPTION_NAME_PATTERN.exec(normaliseQuizName(name))?.[1];

export const isOptionColumnName = (name: string): boolean =>
  isOptionListName(name) || parseOptionLabel(name) !== undefined;

/** Whether the names include both a question and its options. A one-character name such as "A" isn't enough. */
export const hasQuizNames = (names: readonly string[]): boolean =>
  names.some((name) => findColumnRole(name) === 'question') &&
  names.some((name) => name.trim().length > 1 && isOptionColumnName(name));

const KEY_SUFFIX_SOURCE = '(?:index|indexes|indices|idx|ids?|keys?|letters?|number|no)';
/** Matches normalised names such as "correct", "correctanswer" and "answerindex", but not a plain "answer". */
const ANSWER_KEY_NAME_PATTERN = new RegExp(
  `^(?:(?:correct|right)(?:answer|ans|option|choice|response)?s?${KEY_SUFFIX_SOURCE}?|(?:answer|solution)${KEY_SUFFIX_SOURCE}|ans)$`,
);

/** Matches the normalised name of a flag that marks an option as correct, such as "iscorrect" or "answercorrect". */
const FLAG_NAME_PATTERN =
  /^(?:answer|option|choice)?(?:is)?(?:correct[ao]?|right|true|richtig)(?:answer|option|choice)?$|^isanswer$/;

export const isFlagName = (name: string): boolean => FLAG_NAME_PATTERN.test(normaliseQuizName(name));

export const isWrongFlagName = (name: string): boolean => /wrong|incorrect|distractor|false/i.test(name);

/** Removes the number or letter that tells apart names such as "Correct 1", "correctB" and "2. Antwort". */
export const getNameStem = (name: string): string =>
  normaliseQuizName(
    name
      .slice(0, 60)
      .replaceAll(/(\p{Ll})(\p{Lu})/gu, '$1 $2')
      .replaceAll(/\d+|\p{LC}+/gu, (word) => (/^(?:\d+|.)$/.test(word) ? '' : word)),
  );

/** Returns the column along with any others whose names only differ from its own in a number or letter. */
export function findSiblingColumns(names: readonly string[], column: number): readonly number[] {
  const stem = getNameStem(names[column] ?? '');
  const columns = names.flatMap((name, index) => (stem !== '' && getNameStem(name) === stem ? index : []));
  return groupIntoSeries(names, columns)[0] ?? [column];
}

/** Returns the indexes of the columns that may hold the answer key or a part of it, most likely first. */
export function findAnswerKeyColumns(names: readonly string[]): readonly number[] {
  const findColumns = (predicate: (name: string, index: number) => boolean): readonly number[] =>
    names.flatMap((name, index) => (predicate(name, index) ? index : []));
  // "A" is an option only if there's also a "B", and "answers" holds the options only if it's the only list.
  const isOption = (name: string): boolean =>
    isOptionListName(name)
      ? findColumns(isOptionListName).length === 1
      : parseOptionLabel(name) !== undefined && names.some((otherName) => parseOptionLabel(otherName) === 'b');
  // Next to a column such as "wrong", "correct" counts how often the learner got the card right.
  const hasTally = names.some((name) => /^(?:wrong|incorrect|attempts)$/i.test(name));
  const stems = names.map(getNameStem);
  const flagColumns = findColumns(
    (_, index) => isFlagName(stems[index] ?? '') && stems.filter((stem) => stem === stems[index]).length > 1,
  );
  // "Answer 1" and "Answer 2" are the options, unless other columns are.
  const otherOptions = findColumns(
    (name, index) =>
      isOptionColumnName(name) &&
      !/^answer|^(?:wrong|incorrect)$/.test(stems[index] ?? '') &&
      !flagColumns.includes(index),
  );
  const hasOtherOptions = otherOptions.length > 1 || isOptionListName(names[otherOptions[0] ?? -1] ?? '');
  const keyColumns = [
    ...findColumns(
      (name, index) =>
        flagColumns.includes(index) ||
        (ANSWER_KEY_NAME_PATTERN.test(normaliseQuizName(name)) && !(hasTally && /^(?:correct|right)$/i.test(name))),
    ),
    ...findColumns((name) => findColumnRole(name) === 'answer' && !isOption(name)),
    ...findColumns((_, index) => hasOtherOptions && stems[index] === 'answer'),
  ];
  return [...new Set(keyColumns)];
}

/** Groups the answer key's possible columns, so that "Correct 1" and "Correct 2" are one key. */
export function findAnswerKeys(names: readonly string[]): readonly (readonly number[])[] {
  return groupIntoSeries(names, findAnswerKeyColumns(names));
}

/** Groups columns whose names only differ in a number or letter, and sorts each group by that. */
export const groupIntoSeries = (names: readonly string[], columns: readonly number[]): readonly (readonly number[])[] =>
  Array.from(groupBy(columns, (column) => getNameStem(names[column] ?? '')).values(), (series) =>
    series.sort((a, b) => compareNames(names[a] ?? '', names[b] ?? '')),
  );

const compareNames = (a: string, b: string): number =>
  normaliseQuizName(a).localeCompare(normaliseQuizName(b), 'en', { numeric: true });
