/** Parses a question's options from a cell or a JSON value, along with any flags that they carry. */
import {
  collectJsonStrings,
  getJsonValue,
  isJsonBoolean,
  isJsonContainer,
  type JsonContainer,
  type JsonValue,
} from '#optional/card-files/rules/json/json-values.ts';
import { isFlag, listMarks } from './flags.ts';
import { MAX_OPTIONS, type QuizItem, type QuizOption } from './quiz-item.ts';
import { isFlagName, isWrongFlagName, normaliseQuizName, parseOptionLabel } from './quiz-names.ts';

export interface OptionList {
  readonly options: readonly QuizOption[];
  /** The options' flags, as an answer key. Its name is '' if they have none. */
  readonly flags?: Omit<QuizItem, 'options'>;
}

/** Matches a cell that could list options. `parseOptionList` splits it. */
export const OPTION_CELL_PATTERN = /[|;,\n]| \/ |^\(?[a1][.)] /i;

/**
 * Accepts a delimited string, parallel `text` and `label` arrays, a map from text to flag, or an array or map of
 * options. `hasKey` says whether the question has an answer key of its own.
 */
export function parseOptionList(
  list: JsonValue,
  hasKey: boolean,
  labels?: readonly (string | undefined)[],
): OptionList {
  if (!isJsonContainer(list)) return { options: splitOptionCell(list.trim()).map((text) => parseOption(text)) };
  const { keys, values } = list;
  const texts = getJsonValue(list, 'text');
  if (isJsonContainer(texts)) {
    const textLabels = collectJsonStrings(getJsonValue(list, 'label') ?? '');
    return { options: texts.values.map((text, index) => parseOption(text, textLabels[index] || undefined)) };
  }
  const isFlagValue = (value: JsonValue): boolean =>
    isJsonBoolean(value) || (!hasKey && !isJsonContainer(value) && isFlag(value));
  if (keys && values.every(isFlagValue) && !keys.every(parseOptionLabel)) {
    const flags = { key: values.map(parseOptionText), keyName: '', keyType: 'flags' } as const;
    return { options: keys.map((text) => ({ text })), flags };
  }
  const flagField = findFlagField(values, hasKey);
  const options = values.map((value, index) => parseOption(value, (keys ?? labels)?.[index], flagField?.field));
  return flagField ? { options, flags: flagField.flags } : { options };
}

export const parseOptionText = (value: JsonValue): string => parseOption(value).text;

/** Splits a cell such as "Oak; Elm", "a) Oak b) Elm" or "['Oak', 'Elm']". */
function splitOptionCell(cell: string): readonly string[] {
  if (/^\[\s*["'].*["']\s*\]$/s.test(cell)) {
    return cell
      .slice(1, -1)
      .trim()
      .slice(1, -1)
      .split(/["'],\s*["']/, MAX_OPTIONS + 1);
  }
  const separator = /^\(?[a1][.)] [^\n|;]*$/i.test(cell)
    ? /,? (?=\(?[b-h2-9][.)] )/i
    : (['\n', '|', ';', ' / '].find((candidate) => cell.includes(candidate)) ?? ',');
  return cell.split(separator, MAX_OPTIONS + 1);
}

/** An object's key, or an array's index, as in `["Oak", true]`. */
type Field = string | number;

const listFields = (value: JsonValue): readonly Field[] =>
  isJsonContainer(value) ? (value.keys ?? [...value.values.keys()]) : [];

const getFieldText = (value: JsonValue, field: Field): string =>
  isJsonContainer(value) ? joinTexts(value.values[listFields(value).indexOf(field)] ?? '') : '';

const joinTexts = (value: JsonValue): string => cleanText(collectJsonStrings(value).join(', '));

const cleanText = (text: string): string => text.replaceAll(/\r\n?/g, '\n').replaceAll('\0', '').trim();

const LABEL_NAME_PATTERN = /^(?:id|key|letter|label|value|option|(?:option|answer|choice)id)$/;
/** In order of preference. */
const TEXT_NAME_PATTERNS = [/text$|^(?:content|body|title)$/, /^(?:answer|option|choice)$/, /^(?:value|label)$/];

/**
 * Finds the field that flags the options. If the question has no answer key, that can have any name, as long as it has
 * booleans or two numbers. The numbers are doubtful, because they could also be a score or an order.
 */
function findFlagField(
  options: readonly JsonValue[],
  hasKey: boolean,
): { readonly field: Field; readonly flags: Omit<QuizItem, 'options'> } | undefined {
  const fields = [...new Set(options.slice(0, MAX_OPTIONS).flatMap((option) => listFields(option).slice(0, 30)))];
  const getTexts = (field: Field): readonly string[] => options.map((option) => getFieldText(option, field));
  const hasBooleans = (field: Field): boolean => {
    const marks = listMarks(getTexts(field));
    return (!hasKey || typeof field === 'number') && marks.length > 0 && marks.every(isJsonBoolean);
  };
  const hasTwoNumbers = (field: Field): boolean => {
    const marks = listMarks(getTexts(field));
    const isText =
      field !== 'value' && [LABEL_NAME_PATTERN, ...TEXT_NAME_PATTERNS].some((pattern) => pattern.test(String(field)));
    return (
      !hasKey && !isText && marks.length === 2 && marks.includes('0') && marks.every((mark) => !isNaN(Number(mark)))
    );
  };
  const isArray = typeof fields[0] === 'number';
  const clearField =
    fields.find((field) => isFlagName(String(field))) ??
    (isArray ? fields.findLast(hasBooleans) : fields.find(hasBooleans));
  const field = clearField ?? fields.findLast(hasTwoNumbers);
  if (field === undefined || (isArray && fields.length < 2)) return undefined;
  const keyName = isArray ? '' : String(field);
  const keyType = clearField === undefined || isWrongFlagName(keyName) ? 'doubtfulFlags' : 'flags';
  return { field, flags: { key: getTexts(field), keyName, keyType } };
}

function parseOption(value: JsonValue, label?: string, flagField?: Field): QuizOption {
  if (!isJsonContainer(value)) return { text: cleanText(value), label };
  const flagIndex = flagField === undefined ? -1 : listFields(value).indexOf(flagField);
  const texts = value.values.map(joinTexts);
  return value.keys
    ? parseOptionObject(value, texts, flagIndex, label)
    : { text: texts.filter((_, index) => index !== flagIndex).join(', '), label };
}

function parseOptionObject(
  { keys }: JsonContainer,
  texts: readonly string[],
  flagIndex: number,
  label: string | undefined,
): QuizOption {
  const names = keys?.map(normaliseQuizName) ?? [];
  const findField = (pattern: RegExp, excludedIndex = -1): number =>
    names.findIndex((name, index) => index !== excludedIndex && pattern.test(name));
  const otherFields = [...names.keys()].filter((index) => index !== flagIndex && names[index] !== 'id');
  // Without a known name, the text is in the first field that isn't just the option's letter.
  const textIndex =
    TEXT_NAME_PATTERNS.map((pattern) => findField(pattern, flagIndex)).find((index) => index >= 0) ??
    otherFields.find((index) => !/^[a-h]$/i.test(texts[index] ?? '')) ??
    otherFields[0] ??
    -1;
  const labelIndex = findField(LABEL_NAME_PATTERN, textIndex);
  // Either "label" or "value" may hold the text, in which case the other is a short ID.
  const isSwapped =
    [textIndex, labelIndex].every((index) => /^(?:label|value)$/.test(names[index] ?? '')) &&
    (texts[textIndex] ?? '').length < (texts[labelIndex] ?? '').length;
  return {
    text: texts[isSwapped ? labelIndex : textIndex] ?? '',
    label: label ?? texts[isSwapped ? textIndex : labelIndex],
    explanation: texts[findField(/^(?:explanation|rationale|feedback)$/)],
  };
}
