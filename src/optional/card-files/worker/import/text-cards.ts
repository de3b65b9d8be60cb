/** Reads cards from a table, JSON or Markdown files, applying the learner's choices. */
import { failed, ok, type Result } from '#base/result.ts';
import { buildCardsFromRows } from '#optional/card-files/rules/table/row-cards.ts';
import { findTableOrigin } from '#optional/card-files/rules/file-origin.ts';
import { findFencedCards } from '#optional/card-files/rules/fenced-cards.ts';
import type { FileCards } from '#optional/card-files/rules/file-card.ts';
import { type JsonError, readJsonTable } from '#optional/card-files/rules/json/json-table.ts';
import type { ReportProgress } from '#optional/card-files/rules/limits.ts';
import type { TextFile } from '#optional/card-files/rules/text-file.ts';
import {
  type MarkdownChoices,
  readMarkdownCards,
  type StyleGuess,
} from '#optional/card-files/rules/markdown/markdown-cards.ts';
import type { FindImage } from '#optional/card-files/rules/sides/sides.ts';
import { readTable, type TableError } from '#optional/card-files/rules/table/card-table.ts';
import { interpretTable, type TableGuesses } from '#optional/card-files/rules/table/table-reading.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import { createImageFinder, type NamedImage, type ReadMediaFile } from '#device/storage/images/named-images.ts';

export interface TextReadOptions {
  readonly kind: 'table' | 'json' | 'markdown';
  readonly files: readonly TextFile[];
  readonly choices: MarkdownChoices;
  /** The images found the last time these files were read. */
  readonly knownImages: readonly NamedImage[];
  readonly now: Instant;
}

export interface TextCards extends FileCards {
  readonly images: readonly NamedImage[];
  /** The names of the images that are too large to import. */
  readonly largeImages: readonly string[];
  /** How each table was read. A sheet or JSON has one, and Markdown has any number. */
  readonly tables?: readonly TableGuesses[];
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
  // If the text is a chat reply with its cards in code fences, only the fenced text is read.
  const fencedCards = files.length === 1 ? findFencedCards(files[0]?.text ?? '') : null;
  const cardFiles = fencedCards ? files.map((file) => ({ ...file, text: fencedCards.text })) : files;
  const result: Awaited<CardsResultPromise> = await (kind === 'markdown'
    ? readMarkdownCards(cardFiles, { ...choices, findImage, now, onProgress })
    : readTableCards({ ...options, files: cardFiles }, findImage, onProgress));
  if (!result.ok) return result;
  return ok({
    ...result.value,
    remarks: [...(fencedCards?.remarks ?? []), ...result.value.remarks],
    ...listImages(),
  });
}

type CardsResultPromise = Promise<Result<Omit<TextCards, 'images' | 'largeImages'>, TextImportError>>;

async function readTableCards(
  { kind, files: [file = { name: '', text: '' }], choices }: TextReadOptions,
  findImage: FindImage,
  onProgress: ReportProgress,
): CardsResultPromise {
  const parse = kind === 'json' ? readJsonTable : readTable;
  const tableResult = parse(file.text, choices, (fraction) => onProgress(fraction / 2));
  if (!tableResult.ok) return tableResult;
  const table = tableResult.value;
  const reading = interpretTable(table, choices);
  const fileCards = await buildCardsFromRows(table, reading, findImage, (fraction) => onProgress((1 + fraction) / 2));
  if (!fileCards) return failed('tooMany');
  return ok({ ...fileCards, ...findTableOrigin(table, file.name), tables: [reading.guesses] });
}
