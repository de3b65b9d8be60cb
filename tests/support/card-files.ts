import { assert } from '#base/assert.ts';
import { buildCardsFromRows } from '#study/card-files/row-cards.ts';
import { guessColumns, sampleRowsByNoteType } from '#study/card-files/columns.ts';
import { type MarkdownReadOptions, readMarkdownCards } from '#study/card-files/markdown/markdown-cards.ts';
import { readTable } from '#study/card-files/card-table.ts';
import { openImportSource } from '#device/services/cards/import-source.ts';
import { readTextCards, type TextChoices } from '#device/workers/import/text-cards.ts';

const noPause = async () => {};

/** Reads a file as the import does, which first decides what kind of file it is. Without a name, the text is pasted. */
export async function readCardFileText(text: string, name = '', choices: TextChoices = {}) {
  const source = await openImportSource(name === '' ? text : [new File([text], name)]);
  if (!source.ok) return source;
  assert(source.value.kind !== 'package', 'the text is no package');
  const reading = { ...source.value, choices, knownImages: [], now: { at: 0, offset: 0 } };
  return readTextCards(reading, source.value.medium, noPause);
}

/** Each card as "question → answer #tag", and each remark as its kind and row. */
export async function summariseCardFile(text: string, name = '', choices: TextChoices = {}) {
  const read = await readCardFileText(text, name, choices);
  if (!read.ok) return { error: read.error };
  const { cards, remarks, guesses } = read.value;
  return {
    cards: cards.map(({ text: { prompt, answer, tags } }) => [`${prompt} → ${answer}`, ...tags].join(' #')),
    remarks: remarks.map(({ kind, row }) => `${kind} ${row.number}`),
    separators: guesses?.table.separators,
  };
}

/** Reads a text with all of the reader's own guesses. */
export async function readGuessedTableCards(text: string) {
  const parsed = await readTable(text, {}, noPause);
  assert(parsed.ok, 'the text has too many rows, or too long a header');
  const table = parsed.value;
  const columns = new Map(Array.from(sampleRowsByNoteType(table), ([type, rows]) => [type, guessColumns(table, rows)]));
  const read = await buildCardsFromRows(table, columns, async () => undefined, noPause);
  assert(read !== null, 'the text has too many cards');
  return read;
}

/** Reads a Markdown file on 22 November 2026. Resolves to `null` if no style gives a card. */
export async function readMarkdownText(text: string, reading: Partial<MarkdownReadOptions> = {}, name = 'notes.md') {
  const now = { at: Date.UTC(2026, 10, 22, 11), offset: 60 };
  const read = await readMarkdownCards([{ name, text }], {
    findImage: async () => undefined,
    pause: noPause,
    now,
    ...reading,
  });
  assert(read.ok || read.error !== 'tooMany', 'the text has too many cards');
  return read.ok ? read.value : null;
}

/** A sheet whose cards have about 200 characters each. Every tenth answer has two lines. */
export function buildLargeSheet(count: number): string {
  const words = (index: number, length: number) =>
    Array.from({ length }, (_, word) => ((index * 7919 + word * 104_729) % 36 ** 4).toString(36) + 'e').join(' ');
  const rows = Array.from({ length: count }, (_, index) => {
    const answer = `Réponse ${index + 1},${index % 10 === 0 ? '\n' : ' '}${words(index + 1, 20)}`;
    return `What is service${index + 1}x for: ${words(index, 10)}?,"${answer}",topic${index % 50}`;
  });
  return ['Question,Answer,Tags', ...rows].join('\r\n');
}
