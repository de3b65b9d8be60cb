/** Reads the options and the answer key of a multiple-choice question, from a JSON object or a row of a sheet. */
import { findColumnRole } from '../column-names.ts';
import {
  isJsonContainer,
  type JsonContainer,
  type JsonValue,
  collectJsonStrings,
  getJsonValue,
} from '#study/card-files/json/json-values.ts';
import type { QuizOption, QuizItem } from './quiz-item.ts';
import { findAnswerKeyColumns, normaliseQuizName, isOptionListName, parseOptionLabel } from './quiz-names.ts';

const MOST_OPTIONS = 26;
const TRUE = /^(?:true|1|yes|y|x)$/i;

/** Returns the parser for the values that go with these names, which returns nothing for an ordinary card. */
export function createQuizItemParser(names: readonly string[]): (values: readonly JsonValue[]) => QuizItem | undefined {
  const keys = findAnswerKeyColumns(names);
  const list = names.findIndex((name, at) => isOptionListName(name) && !keys.includes(at));
  const labelled = names.flatMap((name, at) => (parseOptionLabel(name) ? { label: parseOptionLabel(name), at } : []));
  if (list < 0 && labelled.length < 2) return () => undefined;
  // Without a key, "answers" are all correct, and the "options" beside a description are those of a command.
  const needsKey =
    names.some((name) => findColumnRole(name) === 'meaning') ||
    !(
      names.some((name) => /^(?:answer)?(?:option|choice)/.test(normaliseQuizName(name))) ||
      names.join('').includes('ABC')
    );
  return (values) => {
    const listed = isAnswerText(names[list], values[list]) ? [] : optionsIn(values[list] ?? '');
    const options = listed.length > 1 ? listed : labelled.map(({ label, at }) => optionOf(values[at] ?? '', label));
    if (options.filter(({ text }) => text !== '').length < 2 || options.length > MOST_OPTIONS) return undefined;
    const keyAt = keys.find((at) => keyIn(values[at] ?? '', options).length > 0) ?? -1;
    if (keyAt < 0 && needsKey && options.every(({ isCorrect }) => isCorrect === undefined)) return undefined;
    return { options, key: keyIn(values[keyAt] ?? '', options), isIndex: /ind[ei]|idx/i.test(names[keyAt] ?? '') };
  };
}

export const parseQuizItem = ({ keys, values }: JsonContainer): QuizItem | undefined =>
  keys && keys.length <= 100 && keys.some((key) => isOptionListName(key) || /^[b2]$/.test(parseOptionLabel(key) ?? ''))
    ? createQuizItemParser(keys)(values)
    : undefined;

/** A sentence under "Answers" has commas and semicolons too. */
const isAnswerText = (name = '', value: JsonValue = ''): boolean =>
  !isJsonContainer(value) && !/option|choice/i.test(name) && !value.includes('|');

const isBoolean = (value: JsonValue | undefined): boolean => value === 'true' || value === 'false';

function optionsIn(list: JsonValue): readonly QuizOption[] {
  if (!isJsonContainer(list)) {
    const separator = ['\n', '|', ';'].find((each) => list.includes(each)) ?? ',';
    return list.split(separator, MOST_OPTIONS + 1).map((text) => optionOf(text));
  }
  const { keys, values } = list;
  const texts = getJsonValue(list, 'text');
  const labels = collectJsonStrings(getJsonValue(list, 'label') ?? '');
  if (isJsonContainer(texts)) return texts.values.map((text, at) => optionOf(text, labels[at] || undefined));
  if (keys && values.every(isBoolean) && !keys.every(parseOptionLabel)) {
    return keys.map((text, at) => ({ text, isCorrect: values[at] === 'true' }));
  }
  return values.map((value, at) => optionOf(value, keys?.[at]));
}

function optionOf(value: JsonValue, label?: string): QuizOption {
  if (!isJsonContainer(value)) return { text: value.replaceAll(/\r\n?/g, '\n').replaceAll('\0', '').trim(), label };
  const names = value.keys?.map(normaliseQuizName) ?? [];
  const texts = value.values.map((each) => optionOf(collectJsonStrings(each).join(', ')).text);
  if (!value.keys) {
    return isBoolean(texts[1])
      ? { text: texts[0] ?? '', label, isCorrect: texts[1] === 'true' }
      : { text: texts.join(', '), label };
  }
  const named = (pattern: RegExp, but = -1): number => names.findIndex((name, at) => at !== but && pattern.test(name));
  const flag = named(/^(?:is)?(?:correct[ao]?|right|true|richtig)(?:answer|option|choice)?$|^isanswer$/);
  const textNames = [/text$|^(?:content|body|title)$/, /^(?:answer|option|choice)$/, /^(?:value|label)$/, /^(?!id$)/];
  const fitting = textNames.map((pattern) => named(pattern, flag)).find((at) => at >= 0) ?? -1;
  const other = named(/^(?:id|key|letter|label|value|option|(?:option|answer|choice)id)$/, fitting);
  // Either of "label" and "value" may be the text, and then the other one is a short ID.
  const isSwapped =
    [fitting, other].every((at) => /^(?:label|value)$/.test(names[at] ?? '')) &&
    (texts[fitting] ?? '').length < (texts[other] ?? '').length;
  return {
    text: texts[isSwapped ? other : fitting] ?? '',
    label: label ?? texts[isSwapped ? fitting : other],
    explanation: texts[named(/^(?:explanation|rationale|feedback)$/)],
    ...(flag >= 0 && { isCorrect: TRUE.test(texts[flag] ?? '') }),
  };
}

/** A key may also be one flag for each option, or a copy of the correct option. */
function keyIn(value: JsonValue, options: readonly QuizOption[]): readonly string[] {
  if (isJsonContainer(value) && value.values.length > 1 && value.values.every(isBoolean)) {
    return value.values.flatMap((flag, at) => (flag === 'true' ? (value.keys?.[at] ?? options[at]?.text ?? []) : []));
  }
  const parts = isJsonContainer(value) && !value.keys ? value.values : [value];
  return parts.map((part) => optionOf(part).text).filter(Boolean);
}
