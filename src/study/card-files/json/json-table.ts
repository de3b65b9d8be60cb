/** Turns the cards of a JSON file into a table, so that they go the same way as the rows of a sheet. */
import { failed, ok, type Result } from '#base/result.ts';
import { findColumnRole } from '../column-names.ts';
import { findCommonDeckName } from '../declared-name.ts';
import { readHeaders } from '../file-headers.ts';
import { MAX_IMPORT_COLUMNS, MAX_IMPORT_ROWS, type YieldWithProgress } from '../limits.ts';
import { parseQuizItem } from '#study/card-files/quiz/quiz-parser.ts';
import type { ImportWarning } from '../import-warning.ts';
import { dropBlankCells, type SourceRow } from '../source-rows.ts';
import { type CardTable, type TableChoices, buildCardTable } from '../card-table.ts';
import { type JsonCardList, findCardLists } from './card-lists.ts';
import { type JsonField, flattenJsonFields } from './json-fields.ts';
import {
  isJsonContainer,
  type JsonParseError,
  type JsonValue,
  parseJson,
  collectJsonStrings,
  getJsonValue,
} from './json-values.ts';

export type JsonError = JsonParseError | 'backup';

export async function readJsonTable(
  text: string,
  choices: TableChoices,
  pause: YieldWithProgress,
): Promise<Result<CardTable, JsonError>> {
  const parsed = parseJson(text);
  if (!parsed.ok) return parsed;
  const [first] = parsed.value.values;
  if (isBackupLine(first) || (isJsonContainer(first) && isBackupLine(first.values[0]))) return failed('backup');
  const { cards, others } = findCardLists(parsed.value);
  const items = cards.flatMap((list) => list.items.map((item) => ({ item, list })));
  if (items.length === 0) return failed('noJsonCards');
  if (items.length > MAX_IMPORT_ROWS) return failed('tooManyRows');
  const hasKeys = items.some(({ item }) => isJsonContainer(item) && item.keys);
  const hasDecks = hasKeys && cards.length > 1;
  const names: string[] = [];
  const all: SourceRow[] = [];
  const remarks: ImportWarning[] = others.map(otherListRemark);
  for (const [at, { item, list }] of items.entries()) {
    if (at % 100 === 0) await pause(at / items.length);
    const fields = isJsonContainer(item) ? flattenJsonFields(item) : [['1', item] as const];
    const row = { number: at + 1, line: isJsonContainer(item) ? item.line : list.line };
    const texts = fields.map(([, cell]) => cell);
    if (dropBlankCells(texts).length === 0) continue;
    if (!isJsonContainer(item) || hasKeys !== (item.keys !== null)) {
      remarks.push({ row: { ...row, cells: texts }, kind: 'notCard' });
    } else {
      all.push({
        ...row,
        cells: cellsOf(hasDecks ? withDeck(fields, list) : fields, names),
        quiz: parseQuizItem(item),
      });
    }
  }
  const source = { all, remarks, headers: readHeaders([]), separator: '', separators: [], isMarkdown: false };
  const rows = hasKeys ? { ...source, keys: names } : { ...source, all: all.map((row) => padded(row, names.length)) };
  return ok({
    ...buildCardTable(rows, choices),
    title: findCommonDeckName(cards.map(({ titles }) => titles.join('::'))),
  });
}

/** The header or an event of a backup, which an editor may have reformatted. */
function isBackupLine(value: JsonValue | undefined): boolean {
  if (!isJsonContainer(value)) return false;
  const isEvent = ['device', 'seq', 'kind'].every((key) => value.keys?.includes(key));
  return isEvent || getJsonValue(value, 'format') === 'quorum-backup';
}

const otherListRemark = ({ name, items, line }: JsonCardList): ImportWarning => ({
  row: { number: 0, line, cells: items.slice(0, 3).flatMap(collectJsonStrings).slice(0, 10) },
  kind: 'otherList',
  detail: name,
});

const withDeck = (fields: readonly JsonField[], list: JsonCardList): readonly JsonField[] =>
  fields.some(([name]) => name === 'deck') ? fields : [...fields, ['deck', list.name]];

/** Adds the names that it meets for the first time to `names`. */
function cellsOf(fields: readonly JsonField[], names: string[]): readonly string[] {
  const cells: (string | undefined)[] = [];
  for (const [name, text] of fields) {
    const column = columnOf(name, fields, names);
    cells[column] = cells[column] ? `${cells[column]}\n${text}` : text;
  }
  return Array.from(cells, (cell) => cell ?? '');
}

/** One card may call its side "front" and the next one "question". All names beyond the limit share one unread column. */
function columnOf(name: string, fields: readonly JsonField[], names: string[]): number {
  const known = names.indexOf(name);
  if (known >= 0) return known;
  if (names.length > MAX_IMPORT_COLUMNS) return MAX_IMPORT_COLUMNS;
  const role = findColumnRole(name);
  const isSynonym = (other: string): boolean =>
    findColumnRole(other) === role && !fields.some(([own]) => own === other);
  const synonym = role === 'question' || role === 'answer' ? names.findIndex(isSynonym) : -1;
  return synonym >= 0 ? synonym : names.push(name) - 1;
}

const padded = (row: SourceRow, width: number): SourceRow => ({
  ...row,
  cells: Array.from({ length: width }, (_, column) => row.cells[column] ?? ''),
});
