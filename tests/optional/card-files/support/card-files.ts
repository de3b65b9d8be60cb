import { assert } from '#base/assert.ts';
import { buildCardsFromRows } from '#optional/card-files/rules/table/row-cards.ts';
import { interpretTable } from '#optional/card-files/rules/table/table-reading.ts';
import {
  type MarkdownChoices,
  type MarkdownReadOptions,
  readMarkdownCards,
} from '#optional/card-files/rules/markdown/markdown-cards.ts';
import { readTable } from '#optional/card-files/rules/table/card-table.ts';
import { getColumnLabel, getQuestionId } from '#optional/card-files/rules/table/column-question.ts';
import { joinExportFiles } from '#optional/card-files/rules/export/export-files.ts';
import { exportCards } from '#optional/card-files/services/card-export.ts';
import { openImportSource } from '#optional/card-files/services/import-source.ts';
import { readTextCards } from '#optional/card-files/worker/import/text-cards.ts';
import { unwrapValue } from '#tests/support/stores.ts';

const ignoreProgress = () => {};

/** Reads text the same way as the importer, which first detects the kind of file. An empty `name` means pasted text. */
export async function readCardFileText(text: string, name = '', choices: MarkdownChoices = {}) {
  const source = await openImportSource(name === '' ? text : [new File([text], name)]);
  if (!source.ok) return source;
  assert(source.value.kind !== 'package', 'the text is no package');
  const parseOptions = { ...source.value, choices, knownImages: [], now: { at: 0, offset: 0 } };
  return readTextCards(parseOptions, source.value.readMediaFile, ignoreProgress);
}

/** Reads the text, and formats each card as "question → answer #tag" and each warning as its kind and row number. */
export async function summariseCardFile(text: string, name = '', choices: MarkdownChoices = {}) {
  const result = await readCardFileText(text, name, choices);
  if (!result.ok) return { error: result.error };
  const { cards, remarks, tables } = result.value;
  return {
    cards: cards.map(({ text: { prompt, answer, tags } }) => [`${prompt} → ${answer}`, ...tags].join(' #')),
    remarks: remarks.map(({ kind, row }) => `${kind} ${row.number}`),
    separators: tables?.[0]?.table.separators,
  };
}

/**
 * Answers the preview's questions about the first table in turn, and then summarises the file. `asked` has each
 * question's kind and column, and goes one beyond `answers` if a question is left open.
 */
export async function summariseAfterAnswering(text: string, name: string, ...answers: readonly string[]) {
  const asked: string[] = [];
  let choices: MarkdownChoices = {};
  for (const answer of [...answers, undefined]) {
    const [guesses] = (await unwrapValue(readCardFileText(text, name, choices))).tables ?? [];
    const { id = '', names = [], quizLayout } = guesses?.table ?? {};
    const question = guesses?.questions.find((other) => !choices.columnAnswers?.has(getQuestionId(other)));
    if (quizLayout?.isCertain === false && !choices.isQuizByTable) {
      asked.push(`quiz ${getColumnLabel(names, quizLayout.keys[0] ?? -1)}`);
      if (answer !== undefined) choices = { ...choices, isQuizByTable: new Map([[id, answer === 'yes']]) };
    } else if (question) {
      asked.push(`${question.kind} ${question.column}`);
      const columnAnswers = new Map(choices.columnAnswers);
      if (answer !== undefined) {
        choices = { ...choices, columnAnswers: columnAnswers.set(getQuestionId(question), answer) };
      }
    }
  }
  return { asked, ...(await summariseCardFile(text, name, choices)) };
}

/** Exports cards without images, and returns the text that the importer makes of the files. */
export function exportToTable(...args: Parameters<typeof exportCards>): string {
  const files = exportCards(...args).buildFiles(new Map());
  const table = files.length > 1 ? joinExportFiles(files) : files[0];
  assert(table !== undefined, 'the export has files that belong together');
  return table.text;
}

/** Reads a table's cards, accepting all of the parser's guesses about separators and columns. */
export async function readGuessedTableCards(text: string) {
  const tableResult = readTable(text, {}, ignoreProgress);
  assert(tableResult.ok, 'the text has too many rows, or too long a header');
  const table = tableResult.value;
  const result = await buildCardsFromRows(table, interpretTable(table, {}), async () => undefined, ignoreProgress);
  assert(result !== null, 'the text has too many cards');
  return result;
}

/**
 * Reads a Markdown file with the date fixed at 22 November 2026. Resolves to `null` if no card style finds any cards.
 */
export async function readMarkdownText(text: string, overrides: Partial<MarkdownReadOptions> = {}, name = 'notes.md') {
  const now = { at: Date.UTC(2026, 10, 22, 11), offset: 60 };
  const result = await readMarkdownCards([{ name, text }], {
    findImage: async () => undefined,
    onProgress: ignoreProgress,
    now,
    ...overrides,
  });
  assert(result.ok || result.error !== 'tooMany', 'the text has too many cards');
  return result.ok ? result.value : null;
}

/** Builds a CSV sheet whose cards have about 200 characters each. Every tenth answer has two lines. */
export function buildLargeSheet(count: number): string {
  // Deterministic nonsense words. The two primes spread them over all base-36 numbers of up to four digits.
  const generateWords = (seed: number, length: number) =>
    Array.from({ length }, (_, wordIndex) => ((seed * 7919 + wordIndex * 104_729) % 36 ** 4).toString(36) + 'e').join(
      ' ',
    );
  const rows = Array.from({ length: count }, (_, index) => {
    const answer = `Réponse ${index + 1},${index % 10 === 0 ? '\n' : ' '}${generateWords(index + 1, 20)}`;
    return `What is service${index + 1}x for: ${generateWords(index, 10)}?,"${answer}",topic${index % 50}`;
  });
  return ['Question,Answer,Tags', ...rows].join('\r\n');
}
