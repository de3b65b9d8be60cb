/** Rewrites the rows of a multiple-choice table as ordinary cards, whose answer is the text of the correct option. */
import { type ColumnMapping, guessColumns, guessPlainColumns, sampleRowsByNoteType } from '../columns.ts';
import type { ImportWarning } from '../import-warning.ts';
import { dropBlankCells, type SourceRow } from '../source-rows.ts';
import type { CardTable } from '../card-table.ts';
import { type AnswerKeyNotation, type QuizSolution, createQuizSolver } from './correct-options.ts';
import type { QuizItem } from './quiz-item.ts';
import { findAnswerKeyColumns } from './quiz-names.ts';

export interface QuizRow {
  readonly cells: readonly string[];
  readonly remarks: readonly ImportWarning[];
  /** The columns from which releases up to 1.5.0 made its card. */
  readonly formerColumns: ColumnMapping;
}

/** Has an entry for each row whose cells can't be taken as they are. */
export function resolveQuizRows(
  table: CardTable,
  columnsByType: ReadonlyMap<string, ColumnMapping>,
): ReadonlyMap<SourceRow, QuizRow> {
  const found = new Map<SourceRow, QuizRow>();
  const [[type, columns] = ['', undefined]] = columnsByType;
  if (!columns || columns.answer < 0 || !table.rows.some(({ quiz }) => quiz)) return found;
  const sample = sampleRowsByNoteType(table).get(type) ?? [];
  const isGuessed = columns.answer === guessColumns(table, sample).answer;
  const former = isGuessed ? guessPlainColumns(table, sample) : columns;
  const items = table.rows.map(({ quiz, cells }) =>
    quiz && !isGuessed ? withKey(quiz, cells[columns.answer] ?? '') : quiz,
  );
  const solve = createQuizSolver(
    items.filter((item) => item !== undefined),
    table.notation,
  );
  const answerColumns = [columns.answer, ...(isGuessed ? [...findAnswerKeyColumns(table.names), former.answer] : [])];
  for (const [at, row] of table.rows.entries()) {
    const item = items[at];
    const cells = [...row.cells];
    const solutions = item ? solve(item) : [];
    const formerColumns = { ...former, answer: formerAnswerColumn(table, cells, former) };
    if (item && (isGuessed || solutions.length > 0)) {
      const sides = sidesOf(cells[columns.question] ?? '', item, solutions, table.isHtml ? '<br>' : '\n');
      [cells[columns.question], cells[columns.answer]] = sides;
      found.set(row, { cells, formerColumns, remarks: [remarkOn(row, item, solutions)] });
    } else if (!cells[columns.answer]?.trim()) {
      // An open question among the others has its answer under another name.
      cells[columns.answer] = dropBlankCells(answerColumns.map((column) => cells[column] ?? ''))[0] ?? '';
      found.set(row, { cells, formerColumns, remarks: [] });
    }
  }
  return found;
}

/** The column that the learner has chosen for the answer overrides whatever else the file says. */
const withKey = ({ options }: QuizItem, cell: string): QuizItem => ({
  options: options.map((option) => ({ ...option, isCorrect: false })),
  key: dropBlankCells([cell.trim()]),
  isIndex: false,
});

const conditions: Readonly<Record<AnswerKeyNotation, string>> = {
  label: 'is the option’s label',
  text: 'is the answer itself',
  fromZero: 'counts from 0',
  fromOne: 'counts from 1',
};

const ASKS_ABOUT_OPTIONS =
  /\bof (?:the following|these)\b|\bwhich (?:statement|option|one|(?:is|are) (?:true|false|correct|not))|all that apply|\bexcept\W*$/i;
const NAMES_OTHER_OPTIONS = /\b(?:all|none|both|neither) of (?:the above|these|them)\b|^(?:both )?[a-d] and [b-e]\W*$/i;

/** The question only lists its options if the card makes no sense without them. */
function sidesOf(
  question: string,
  item: QuizItem,
  solutions: readonly QuizSolution[],
  lineBreak: string,
): [string, string] {
  const all = dropBlankCells(item.options.map(({ text }) => text));
  const lines = solutions.flatMap(({ notation, options }) =>
    solutions.length === 1
      ? options.flatMap(({ text, explanation = '' }) => dropBlankCells([text, explanation]))
      : `${options.map(({ text }) => text).join(', ')} (if “${item.key.join(', ')}” ${conditions[notation]})`,
  );
  const answer = [lines, item.key].find(({ length }) => length > 0);
  if (!answer) return [question, all.join(lineBreak)];
  const needsOptions = ASKS_ABOUT_OPTIONS.test(question) || answer.some((line) => NAMES_OTHER_OPTIONS.test(line));
  const listsOptions = needsOptions && question.trim() !== '' && !all.every((text) => question.includes(text));
  return [listsOptions ? [question, '', ...all].join(lineBreak) : question, answer.join(lineBreak)];
}

function remarkOn(row: SourceRow, { key }: QuizItem, solutions: readonly QuizSolution[]): ImportWarning {
  if (solutions.length === 1) return { row, kind: 'options' };
  if (key.length === 0) return { row, kind: 'noCorrectOption' };
  return { row, kind: solutions.length === 0 ? 'unknownOption' : 'ambiguousOption', detail: key.join(', ') };
}

/** Releases up to 1.5.0 only understood a letter that names a column. */
function formerAnswerColumn(
  { names }: CardTable,
  cells: readonly string[],
  { question, answer }: ColumnMapping,
): number {
  const letter = cells[answer]?.trim().toLowerCase() ?? '';
  if (!/^[a-f]$/.test(letter)) return answer;
  const option = names.findIndex((name) => name.toLowerCase().replace(/^(?:option|choice)[ _]?/, '') === letter);
  return option >= 0 && option !== question ? option : answer;
}
