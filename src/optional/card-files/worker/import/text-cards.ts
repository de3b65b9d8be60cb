/** Reads cards from a table, JSON or Markdown files, applying the learner's choices. */
import { failed, ok, type Result } from '#base/result.ts';
import { buildCardsFromRows } from '#optional/card-files/rules/table/row-cards.ts';
import {
  type ColumnMapping,
  guessColumns,
  sampleRowsByNoteType,
  findUnusedColumns,
} from '#optional/card-files/rules/table/columns.ts';
import { findTableDeckName } from '#optional/card-files/rules/declared-name.ts';
import { findFencedCards } from '#optional/card-files/rules/fenced-cards.ts';
import type { FileCards } from '#optional/card-files/rules/file-card.ts';
import { type JsonError, readJsonTable } from '#optional/card-files/rules/json/json-table.ts';
import type { ReportProgress } from '#optional/card-files/rules/limits.ts';
import type { TextFile } from '#optional/card-files/rules/markdown/is-markdown.ts';
import { readMarkdownCards, type StyleGuess } from '#optional/card-files/rules/markdown/markdown-cards.ts';
import type { AmbiguousLinesChoice } from '#optional/card-files/rules/markdown/plain-cards.ts';
import type { MarkdownStyle } from '#optional/card-files/rules/markdown/card-styles.ts';
import type { SourceRow } from '#optional/card-files/rules/table/source-rows.ts';
import type { FindImage } from '#optional/card-files/rules/sides/sides.ts';
import {
  type CardTable,
  readTable,
  type TableChoices,
  type TableError,
} from '#optional/card-files/rules/table/card-table.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import { createImageFinder, type NamedImage, type ReadMediaFile } from '#device/storage/named-images.ts';

export interface TextChoices extends TableChoices {
  /** The column mapping for each note type. */
  readonly columns?: ReadonlyMap<string, ColumnMapping>;
  /** Markdown only. If absent, each file's style is guessed. */
  readonly style?: MarkdownStyle | undefined;
  /** Markdown only: how to read ambiguous lines. If absent, we decide line by line. */
  readonly doubtfulLines?: AmbiguousLinesChoice | undefined;
}

/** Our guesses about a table's format, which the learner can correct. */
export interface TableGuesses {
  readonly table: Omit<CardTable, 'rows' | 'remarks'>;
  /** The first few rows of each note type. */
  readonly samples: ReadonlyMap<string, readonly SourceRow[]>;
  /** The column mapping for each note type. */
  readonly columns: ReadonlyMap<string, ColumnMapping>;
  /** The columns whose text doesn't appear on any card. */
  readonly unused: readonly number[];
}

export interface TextReadOptions {
  readonly kind: 'table' | 'json' | 'markdown';
  readonly files: readonly TextFile[];
  readonly choices: TextChoices;
  /** The images found the last time these files were read. */
  readonly knownImages: readonly NamedImage[];
  readonly now: Instant;
}

export interface TextCards extends FileCards {
  readonly images: readonly NamedImage[];
  /** The names of the images that are too large to import. */
  readonly largeImages: readonly string[];
  /** Only set for a table or JSON. */
  readonly guesses?: TableGuesses;
  /** Only set for Markdown. */
  readonly styles?: StyleGuess;
}

export type TextImportError = TableError | JsonError | 'tooMany' | 'unknownMarkdown';

/** Parses the files and finds their images. */
export async function readTextCards(
  options: TextReadOptions,
  readMediaFile: ReadMediaFile,
  onProgress: ReportProgress,
): Promise<Result<TextCards, TextImportError>> {
  const { kind, files, choices, knownImages, now } = options;
  const { find: findImage, list: listImages } = createImageFinder(readMediaFile, knownImages);
  const { style, doubtfulLines } = choices;
  const text = files[0]?.text ?? '';
  // If the text is a chat reply with its cards in code fences, only the fenced text is read.
  const fencedCards = files.length === 1 ? findFencedCards(text) : null;
  const cardFiles = fencedCards ? files.map((file) => ({ ...file, text: fencedCards.text })) : files;
  const result: Awaited<CardsResultPromise> = await (kind === 'markdown'
    ? readMarkdownCards(cardFiles, { style, doubtfulLines, findImage, now, onProgress })
    : readTableCards(
        kind === 'json' ? readJsonTable : readTable,
        fencedCards?.text ?? text,
        choices,
        findImage,
        onProgress,
      ));
  if (!result.ok) return result;
  return ok({
    ...result.value,
    remarks: [...(fencedCards?.remarks ?? []), ...result.value.remarks],
    ...listImages(),
  });
}

type CardsResultPromise = Promise<Result<Omit<TextCards, 'images' | 'largeImages'>, TextImportError>>;

/** Parses the text as a table with `parse`, chooses the columns for each note type, and builds the cards. */
async function readTableCards(
  parse: typeof readTable | typeof readJsonTable,
  text: string,
  choices: TextChoices,
  findImage: FindImage,
  onProgress: ReportProgress,
): CardsResultPromise {
  const tableResult = parse(text, choices, (fraction) => onProgress(fraction / 2));
  if (!tableResult.ok) return tableResult;
  const table = tableResult.value;
  const samples = sampleRowsByNoteType(table);
  const columns = new Map<string, ColumnMapping>();
  for (const [noteType, rows] of samples) {
    columns.set(noteType, choices.columns?.get(noteType) ?? guessColumns(table, rows));
  }
  const fileCards = await buildCardsFromRows(table, columns, findImage, (fraction) => onProgress((1 + fraction) / 2));
  if (!fileCards) return failed('tooMany');
  const { rows: _rows, remarks: _remarks, ...tableFormat } = table;
  return ok({
    ...fileCards,
    declaredName: findTableDeckName(table),
    guesses: { table: tableFormat, samples, columns, unused: findUnusedColumns(table, columns) },
  });
}
