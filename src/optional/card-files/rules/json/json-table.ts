/** Converts the cards in a JSON file to a table, so that they go through the same steps as a spreadsheet's rows. */
import { failed, ok, type Result } from '#base/result.ts';
import { findColumnRole } from '#optional/card-files/rules/table/column-names.ts';
import { findCommonDeckName } from '../file-origin.ts';
import { MAX_IMPORT_COLUMNS, MAX_IMPORT_ROWS, type ReportProgress } from '../limits.ts';
import { createJsonQuizParser } from '#optional/card-files/rules/quiz/quiz-parser.ts';
import type { ImportWarning } from '../import-warning.ts';
import { dropBlankCells, type SourceRow } from '#optional/card-files/rules/table/source-rows.ts';
import { type CardTable, type TableChoices, buildCardTable } from '#optional/card-files/rules/table/card-table.ts';
import { type JsonCardList, findCardLists } from './card-lists.ts';
import { type JsonField, flattenJsonFields } from './json-fields.ts';
import { isJsonContainer, type JsonValue, collectJsonStrings, getJsonValue } from './json-values.ts';
import { type JsonParseError, parseJson } from './parse-json.ts';

/** `backup` means that the file is a Quorum backup rather than a deck. */
export type JsonError = JsonParseError | 'backup';

export function readJsonTable(
  text: string,
  choices: TableChoices,
  onProgress: ReportProgress,
): Result<CardTable, JsonError> {
  const parsed = parseJson(text);
  if (!parsed.ok) return parsed;
  const [firstValue] = parsed.value.values;
  if (isBackupLine(firstValue) || (isJsonContainer(firstValue) && isBackupLine(firstValue.values[0]))) {
    return failed('backup');
  }
  const { cardLists, otherLists } = findCardLists(parsed.value);
  const items = cardLists.flatMap((list) => list.items.map((item) => ({ item, list })));
  if (items.length === 0) return failed('noJsonCards');
  if (items.length > MAX_IMPORT_ROWS) return failed('tooManyRows');
  // Cards are either objects or arrays. If there are any objects, the arrays are reported as not being cards.
  const areCardsObjects = items.some(({ item }) => isJsonContainer(item) && item.keys);
  const hasSeveralDecks = areCardsObjects && cardLists.length > 1;
  const columnNames: string[] = [];
  const allRows: SourceRow[] = [];
  const parseQuizItem = createJsonQuizParser();
  const warnings: ImportWarning[] = otherLists.map(createOtherListWarning);
  for (const [index, { item, list }] of items.entries()) {
    onProgress(index / items.length);
    const fields = isJsonContainer(item) ? flattenJsonFields(item) : [['1', item] as const];
    const row = { number: index + 1, line: isJsonContainer(item) ? item.line : list.line };
    const cellTexts = fields.map(([, cell]) => cell);
    if (dropBlankCells(cellTexts).length === 0) continue;
    if (!isJsonContainer(item) || areCardsObjects !== (item.keys !== null)) {
      warnings.push({ row: { ...row, cells: cellTexts }, kind: 'notCard' });
    } else {
      allRows.push({
        ...row,
        ...fieldsToCells(hasSeveralDecks ? addDeckField(fields, list) : fields, columnNames),
        quiz: parseQuizItem(item),
      });
    }
  }
  const parsedRows = areCardsObjects
    ? { allRows, keys: columnNames }
    : { allRows: allRows.map((row) => padRow(row, columnNames.length)) };
  return ok({
    ...buildCardTable({ ...parsedRows, remarks: warnings }, choices),
    title: findCommonDeckName(cardLists.map(({ titles }) => titles.join('::'))),
  });
}

/** Whether a value is the header or an event from a backup, which an editor may have reformatted. */
function isBackupLine(value: JsonValue | undefined): boolean {
  if (!isJsonContainer(value)) return false;
  const isEvent = ['device', 'seq', 'kind'].every((key) => value.keys?.includes(key));
  return isEvent || getJsonValue(value, 'format') === 'quorum-backup';
}

/** Shows the start of the list in a made-up row. */
const createOtherListWarning = ({ name, items, line }: JsonCardList): ImportWarning => ({
  row: { number: 0, line, cells: items.slice(0, 3).flatMap(collectJsonStrings).slice(0, 10) },
  kind: 'otherList',
  detail: name,
});

const addDeckField = (fields: readonly JsonField[], list: JsonCardList): readonly JsonField[] =>
  fields.some(([name]) => name === 'deck') ? fields : [...fields, ['deck', list.name]];

/** Puts each field's text in its column, joining any that share one. Adds new columns to `columnNames` as needed. */
function fieldsToCells(fields: readonly JsonField[], columnNames: string[]): Pick<SourceRow, 'cells' | 'values'> {
  const cells: (string | undefined)[] = [];
  const values: JsonValue[] = [];
  for (const [name, text, value = text] of fields) {
    const column = findOrAddColumn(name, fields, columnNames);
    cells[column] = cells[column] ? `${cells[column]}\n${text}` : text;
    values[column] = value;
  }
  return { cells: Array.from(cells, (cell) => cell ?? ''), values };
}

/**
 * Returns the index of the field's column, adding one to `columnNames` if needed. Synonyms for a side share a column,
 * because one card may call it "front" and the next one "question". All names beyond the column limit share one extra
 * column, which is never read.
 */
function findOrAddColumn(name: string, fields: readonly JsonField[], columnNames: string[]): number {
  const existingColumn = columnNames.indexOf(name);
  if (existingColumn >= 0) return existingColumn;
  if (columnNames.length > MAX_IMPORT_COLUMNS) return MAX_IMPORT_COLUMNS;
  const role = findColumnRole(name);
  const isSynonym = (columnName: string): boolean =>
    findColumnRole(columnName) === role && !fields.some(([fieldName]) => fieldName === columnName);
  const synonymColumn = role === 'question' || role === 'answer' ? columnNames.findIndex(isSynonym) : -1;
  return synonymColumn >= 0 ? synonymColumn : columnNames.push(name) - 1;
}

const padRow = (row: SourceRow, width: number): SourceRow => ({
  ...row,
  cells: Array.from({ length: width }, (_, column) => row.cells[column] ?? ''),
});
