/** The names that multiple-choice files give their columns or keys. */
import { findColumnRole } from '../column-names.ts';

/** "correctAnswer", "correct_answer" and "Correct answer (1-4)" are the same name. */
export const normaliseQuizName = (name: string): string =>
  name
    .slice(0, 60)
    .toLowerCase()
    .replaceAll(/\(.*\)|[^\p{L}\p{N}]/gu, '');

const LISTS =
  '(?:answer|possible|all|multiple)?(?:options|choices|answers)(?:list)?|alternatives|alternativas|variants|optionen|antworten|opciones|respuestas|choix|réponses';
const LIST = new RegExp(`^(?:${LISTS})$`);
const OPTION = new RegExp(`^(?:${LISTS})?(?:option|opt|choice|answer|ans)?([a-h]|\\d)(?:correct)?$`);

export const isOptionListName = (name: string): boolean => LIST.test(normaliseQuizName(name));

/** The letter or digit in a name such as "B", "Option B" or "answer_2". */
export const parseOptionLabel = (name: string): string | undefined => OPTION.exec(normaliseQuizName(name))?.[1];

export const isOptionColumnName = (name: string): boolean =>
  isOptionListName(name) || parseOptionLabel(name) !== undefined;

/** Whether these are the names of a question and its options. */
export const hasQuizNames = (names: readonly string[]): boolean =>
  names.some((name) => findColumnRole(name) === 'question') &&
  names.some((name) => name.trim().length > 1 && isOptionColumnName(name));

const POINTER = '(?:index|indexes|indices|idx|ids?|keys?|letters?|number|no)';
const KEY = new RegExp(
  `^(?:(?:correct|right)(?:answer|ans|option|choice|response)?s?${POINTER}?|(?:answer|solution)${POINTER}|ans|richtig(?:eantwort)?|(?:respuesta)?correcta)$`,
);

/** The indexes of the names that may say which option is correct, the likeliest first. */
export function findAnswerKeyColumns(names: readonly string[]): readonly number[] {
  const where = (fits: (name: string) => boolean): readonly number[] =>
    names.flatMap((name, at) => (fits(name) ? at : []));
  // "A" is the answer unless there's a "B", and "answers" is unless it's the only list.
  const isOption = (name: string): boolean =>
    isOptionListName(name)
      ? where(isOptionListName).length === 1
      : parseOptionLabel(name) !== undefined && names.some((other) => parseOptionLabel(other) === 'b');
  // Beside "wrong", "correct" counts how often the learner knew the card.
  const hasTally = names.some((name) => /^(?:wrong|incorrect|attempts)$/i.test(name));
  return [
    ...where((name) => KEY.test(normaliseQuizName(name)) && !(hasTally && /^(?:correct|right)$/i.test(name))),
    ...where((name) => findColumnRole(name) === 'answer' && !isOption(name)),
  ];
}
