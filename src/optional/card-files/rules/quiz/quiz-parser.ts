/** Parses a multiple-choice question's options and answer key from a JSON object or a spreadsheet row. */
import { findColumnRole } from '#optional/card-files/rules/table/column-names.ts';
import {
  isJsonBoolean,
  isJsonContainer,
  type JsonContainer,
  type JsonValue,
} from '#optional/card-files/rules/json/json-values.ts';
import { getColumnLabel } from '#optional/card-files/rules/table/column-question.ts';
import { isFlag, isTicked } from './flags.ts';
import { parseOptionList, parseOptionText } from './option-list.ts';
import { addCorrectOptions, MAX_OPTIONS, type QuizColumns, type QuizOption, type QuizItem } from './quiz-item.ts';
import {
  findAnswerKeys,
  getNameStem,
  isFlagName,
  normaliseQuizName,
  isOptionColumnName,
  isOptionListName,
  isWrongFlagName,
  isWrongOptionName,
  parseOptionLabel,
} from './quiz-names.ts';

/** Returns `undefined` for an ordinary card. */
type QuizItemParser = (values: readonly JsonValue[]) => QuizItem | undefined;

/** Creates a parser for rows with these column names, which say where the options are unless `columns` does. */
export function createQuizItemParser(names: readonly string[], columns?: QuizColumns): QuizItemParser {
  if (!columns && !names.some(isOptionColumnName)) return () => undefined;
  const possibleKeys = columns ? [columns.keys] : findAnswerKeys(names);
  const keyColumns = possibleKeys.flat();
  const { list: listColumn, options: optionColumns } = columns ?? findNamedOptions(names, keyColumns);
  // A key can repeat the name of its option's column, as in "Opción B".
  const labelsByName = new Map(columns?.options.map(({ index, label }) => [names[index]?.toLowerCase(), label]));
  labelsByName.delete('');
  if (listColumn < 0 && optionColumns.length < 2) return () => undefined;
  const listsWrongOptions = isWrongOptionName(names[listColumn] ?? names[optionColumns[0]?.index ?? -1] ?? '');
  // Where each option has a flag, a row with one option must be read too, or its flag would become its answer.
  const hasFlagColumns = optionColumns.length > 1 && possibleKeys[0]?.length === optionColumns.length;
  const minOptions = listsWrongOptions || hasFlagColumns ? 1 : 2;
  const needsKey = !columns && !showsQuiz(names, keyColumns);
  return (values) => {
    // The options are either listed in one column, or have a column each.
    const list = values[listColumn] ?? '';
    const hasKey = keyColumns.some((index) => values[index]);
    const listed = parseOptionList(!columns && isAnswerText(names[listColumn], list) ? '' : list, hasKey);
    const { options, flags } =
      listed.options.filter(({ text }) => text !== '').length >= minOptions
        ? listed
        : parseOptionList(
            { keys: null, values: optionColumns.map(({ index }) => values[index] ?? ''), line: 0 },
            hasKey,
            optionColumns.map(({ label }) => label),
          );
    if (options.filter(({ text }) => text !== '').length < minOptions || options.length > MAX_OPTIONS) return undefined;
    // Use the first key that this row fills in.
    const key = possibleKeys
      .map((indexes) => parseAnswerKey(indexes, names, values, options))
      .find((candidate) => candidate.key.some(Boolean));
    if (flags && (!key || flags.key.some(isTicked))) {
      return { options, ...flags, keyName: flags.keyName || getColumnLabel(names, listColumn) };
    }
    if (!key) return needsKey ? undefined : { options, key: [], keyName: '' };
    const item = { options, ...key, key: key.key.map((value) => labelsByName.get(value.toLowerCase()) ?? value) };
    return listsWrongOptions ? addCorrectOptions(item) : item;
  };
}

/**
 * Creates a parser for JSON objects, which may all have different keys. A multiple-choice question needs a list of
 * options, or a key for a second option, such as "B" or "option2".
 */
export function createJsonQuizParser(): (record: JsonContainer) => QuizItem | undefined {
  const parsersByKeys = new Map<string, QuizItemParser>();
  const isOptionsKey = (key: string): boolean => isOptionListName(key) || /^[b2]$/.test(parseOptionLabel(key) ?? '');
  return ({ keys, values }) => {
    if (!keys || keys.length > 100) return undefined;
    const id = keys.join('\n');
    const parse = parsersByKeys.get(id) ?? (keys.some(isOptionsKey) ? createQuizItemParser(keys) : () => undefined);
    parsersByKeys.set(id, parse);
    return parse(values);
  };
}

const findNamedOptions = (names: readonly string[], keyColumns: readonly number[]): Omit<QuizColumns, 'keys'> => ({
  list: names.findIndex((name, index) => isOptionListName(name) && !keyColumns.includes(index)),
  options: names
    .map((name, index) => ({ label: parseOptionLabel(name), index }))
    .filter(({ label, index }) => label !== undefined && !keyColumns.includes(index))
    .sort((a, b) => (a.label ?? '').localeCompare(b.label ?? '', 'en')),
});

/**
 * Whether the names show a quiz even in a row without a key. "Answers" doesn't, because those may all be correct.
 * "Options", "Choices", A, B, C and "Correct" do, unless there's a description too, as in a table of a command's options.
 */
const showsQuiz = (names: readonly string[], keyColumns: readonly number[]): boolean =>
  !names.some((name) => findColumnRole(name) === 'meaning') &&
  (names.some((name) => /^(?:answer)?(?:option|choice)/.test(normaliseQuizName(name))) ||
    names.join('').includes('ABC') ||
    keyColumns.some((column) => isFlagName(getNameStem(names[column] ?? ''))));

/**
 * Whether the value is ordinary answer text and not a list. A sentence under "Answers" can contain commas and
 * semicolons too.
 */
const isAnswerText = (name = '', value: JsonValue = ''): boolean =>
  !isJsonContainer(value) && !/option|choice|distractor/i.test(name) && !value.includes('|');

/** Joins the cells of the key's columns. Each may have a value, a list of values or a copy of the correct option. */
function parseAnswerKey(
  columns: readonly number[],
  names: readonly string[],
  values: readonly JsonValue[],
  options: readonly QuizOption[],
): Omit<QuizItem, 'options'> {
  const [firstColumn = -1] = columns;
  const keyName = getColumnLabel(names, firstColumn);
  const value = values[firstColumn];
  if (isJsonContainer(value) && value.values.length > 1) {
    const areBooleans = value.values.every(isJsonBoolean);
    if (!value.keys && areBooleans) return { key: value.values.map(parseOptionText), keyName, keyType: 'flags' };
    // A map such as `{"a": 0, "b": 1}` names the options that it ticks.
    const isOption = (name: string): boolean => !!parseOptionLabel(name) || options.some(({ text }) => text === name);
    const flags = value.values.map(parseOptionText);
    if (value.keys && (areBooleans || (value.keys.every(isOption) && flags.every(isFlag)))) {
      return { key: value.keys.filter((_, index) => isTicked(flags[index] ?? '')), keyName };
    }
  }
  const key = columns
    .map((column) => values[column] ?? '')
    .flatMap((cell) => (isJsonContainer(cell) && !cell.keys ? cell.values : [cell]))
    .map(parseOptionText);
  if (isWrongFlagName(keyName) && columns.length > 1) return { key, keyName, keyType: 'doubtfulFlags' };
  // Columns that take turns with the options' columns can't be positions.
  const areApart = columns.length > 1 && columns.every((column, index) => column === firstColumn + 2 * index);
  if (areApart && columns.length === options.length && key.every(isFlag) && key.some(Boolean)) {
    return { key, keyName, keyType: 'flags' };
  }
  return { key, keyName, keyType: /ind[ei]|idx/i.test(keyName) ? 'positions' : undefined };
}
