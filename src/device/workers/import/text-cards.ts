/** Reads the cards of a table, of JSON or of Markdown files, with the learner's choices. */
import { failed, ok, type Result } from '#base/result.ts';
import { buildCardsFromRows } from '#study/card-files/row-cards.ts';
import {
  type ColumnMapping,
  guessColumns,
  sampleRowsByNoteType,
  findUnusedColumns,
} from '#study/card-files/columns.ts';
import { findTableDeckName } from '#study/card-files/declared-name.ts';
import { findFencedCards } from '#study/card-files/fenced-cards.ts';
import type { FileCards } from '#study/card-files/file-card.ts';
import { type LegacyKeyPolicy, linkLegacyCards } from '#study/card-files/legacy-cards.ts';
import { type JsonError, readJsonTable } from '#study/card-files/json/json-table.ts';
import type { YieldWithProgress } from '#study/card-files/limits.ts';
import { isOnlyPlainQuiz, type TextFile } from '#study/card-files/markdown/is-markdown.ts';
import { readMarkdownCards, type StyleGuess } from '#study/card-files/markdown/markdown-cards.ts';
import type { AmbiguousLinesChoice } from '#study/card-files/markdown/plain-cards.ts';
import type { MarkdownStyle } from '#study/card-files/markdown/card-styles.ts';
import type { ImportWarning } from '#study/card-files/import-warning.ts';
import type { SourceRow } from '#study/card-files/source-rows.ts';
import { isCustomSeparator } from '#study/card-files/separator.ts';
import type { FindImage } from '#study/card-files/sides.ts';
import {
  type CardTable,
  readTable,
  detectStandardSeparator,
  type TableChoices,
  type TableError,
} from '#study/card-files/card-table.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import { createImageFinder, type NamedImage, type ReadMediaFile } from '#device/storage/named-images.ts';

export interface TextChoices extends TableChoices {
  /** By note type. */
  readonly columns?: ReadonlyMap<string, ColumnMapping>;
  /** For Markdown. Without it, each file is read in the style that we guess. */
  readonly style?: MarkdownStyle | undefined;
  /** For Markdown. Without it, we decide line by line. */
  readonly doubtfulLines?: AmbiguousLinesChoice | undefined;
}

/** Our guesses about a table, which the learner may correct. */
export interface TableGuesses {
  readonly table: Omit<CardTable, 'rows' | 'remarks'>;
  /** The first rows and the columns of each note type. */
  readonly samples: ReadonlyMap<string, readonly SourceRow[]>;
  readonly columns: ReadonlyMap<string, ColumnMapping>;
  /** The columns with text that is on no card. */
  readonly unused: readonly number[];
}

export interface TextReadOptions {
  readonly kind: 'table' | 'json' | 'markdown';
  readonly files: readonly TextFile[];
  readonly choices: TextChoices;
  /** The pictures that an earlier reading of these files has found. */
  readonly knownImages: readonly NamedImage[];
  readonly now: Instant;
}

export interface TextCards extends FileCards {
  readonly images: readonly NamedImage[];
  /** The names of the pictures that are too large. */
  readonly largeImages: readonly string[];
  readonly guesses?: TableGuesses;
  readonly styles?: StyleGuess;
}

export type TextImportError = TableError | JsonError | 'tooMany' | 'unknownMarkdown';

export async function readTextCards(
  reading: TextReadOptions,
  medium: ReadMediaFile,
  pause: YieldWithProgress,
): Promise<Result<TextCards, TextImportError>> {
  const { kind, files, choices, knownImages, now } = reading;
  const { find, found, tooLarge } = createImageFinder(medium, knownImages);
  const { style, doubtfulLines } = choices;
  const text = files[0]?.text ?? '';
  const fenced = files.length === 1 ? findFencedCards(text) : null;
  const inner = fenced ? files.map((file) => ({ ...file, text: fenced.text })) : files;
  const read: Awaited<Read> = await (kind === 'markdown'
    ? readMarkdownCards(inner, { style, doubtfulLines, findImage: find, now, pause })
    : tableCards(kind === 'json' ? readJsonTable : readTable, fenced?.text ?? text, choices, find, pause));
  if (!read.ok) return read;
  let { cards } = read.value;
  const around = fenced?.remarks ?? [];
  if (fenced || wasSplitWrongly(reading, read.value.guesses)) {
    const former = await tableCards(readTable, text, { separator: detectStandardSeparator(text) }, find, () =>
      pause(1),
    );
    if (former.ok) cards = linkLegacyCards(cards, former.value, keptKeysOf(reading, read.value.guesses, around));
  }
  return ok({
    ...read.value,
    cards,
    remarks: [...around, ...read.value.remarks],
    images: found(),
    largeImages: tooLarge(),
  });
}

/** `around` has the text outside a chat reply's fences, without which 1.5.0 read its cards correctly. */
function keptKeysOf(
  { choices }: TextReadOptions,
  guesses: TableGuesses | undefined,
  around: readonly ImportWarning[],
): LegacyKeyPolicy {
  if (choices.columns?.size) return 'never';
  if (isCustomSeparator(guesses?.table.separator ?? '')) return 'always';
  return around.length > 0 ? 'ifAsking' : 'never';
}

/** Whether releases up to 1.4.0 split this text at a standard separator that isn't its own. */
function wasSplitWrongly({ kind, files: [file] }: TextReadOptions, guesses: TableGuesses | undefined): boolean {
  if (file === undefined) return false;
  if (kind === 'table') return isCustomSeparator(guesses?.table.separator ?? '');
  // They rejected a file of JSON objects, but not the same text when it was pasted.
  if (kind === 'json') return file.name === '' || !/^\s*\[?\s*\{\s*"/.test(file.text.slice(0, 1000));
  return isOnlyPlainQuiz(file);
}

type Read = Promise<Result<Omit<TextCards, 'images' | 'largeImages'>, TextImportError>>;

async function tableCards(
  parse: typeof readTable | typeof readJsonTable,
  text: string,
  choices: TextChoices,
  findImage: FindImage,
  pause: YieldWithProgress,
): Read {
  const read = await parse(text, choices, (fraction) => pause(fraction / 2));
  if (!read.ok) return read;
  const table = read.value;
  const samples = sampleRowsByNoteType(table);
  const columns = new Map<string, ColumnMapping>();
  for (const [type, rows] of samples) columns.set(type, choices.columns?.get(type) ?? guessColumns(table, rows));
  const found = await buildCardsFromRows(table, columns, findImage, (fraction) => pause((1 + fraction) / 2));
  if (!found) return failed('tooMany');
  const { rows: _rows, remarks: _remarks, ...shape } = table;
  // Releases up to 1.6.0 ignored this header, so they may have keyed the cards by another column.
  const former =
    table.sideColumns && (await tableCards(parse, text, { ...choices, hasNames: false }, findImage, () => pause(1)));
  return ok({
    ...found,
    cards: former?.ok ? linkLegacyCards(found.cards, former.value, 'always') : found.cards,
    declaredName: findTableDeckName(table),
    guesses: { table: shape, samples, columns, unused: findUnusedColumns(table, columns) },
  });
}
