/** Detects which kind of source the learner has chosen to import, and reads its text. */
import { failed, ok, type Result } from '#base/result.ts';
import { NOTE_TYPE_FILE_PATTERN } from '#optional/card-files/rules/export/anki-text-export.ts';
import { joinExportFiles } from '#optional/card-files/rules/export/export-files.ts';
import { isJson } from '#optional/card-files/rules/json/is-json.ts';
import { MAX_IMPORT_FILE_BYTES } from '#optional/card-files/rules/limits.ts';
import { hasMarkdownExtension, isMarkdown } from '#optional/card-files/rules/markdown/is-markdown.ts';
import type { TextFile } from '#optional/card-files/rules/text-file.ts';
import { PASTED_IMPORT_NAME } from '#study/progress/decks/imports.ts';
import { openArchiveIfZip } from '#device/services/images/image-files.ts';
import type { ArchiveError } from '#device/storage/images/image-archive.ts';
import type { ReadMediaFile } from '#device/storage/images/named-images.ts';
import { findFencedCards } from '#optional/card-files/rules/fenced-cards.ts';
import { type CardFileError, readFileText } from './card-file-text.ts';

/** Pasted text, or a list of files that may include images. */
export type ImportInput = string | readonly File[];

/** `package` is an Anki package, and `table` is delimited text such as CSV or TSV. */
export type ImportSource =
  | { readonly kind: 'package'; readonly name: string; readonly file: File }
  | {
      readonly kind: 'table' | 'json' | 'markdown';
      readonly name: string;
      /** Only a Markdown import can have more than one file. */
      readonly files: readonly TextFile[];
      /** Reads an image file that came with the cards. */
      readonly readMediaFile: ReadMediaFile;
    };

/**
 * `severalFiles` means that the chosen card files are neither all Markdown nor the parts of one export. `severalDecks`
 * means the same for the card files inside a ZIP file.
 */
export type ImportSourceError =
  | Exclude<CardFileError, 'archive'>
  | 'severalFiles'
  | 'onlyPictures'
  | 'empty'
  | 'encrypted'
  | 'severalDecks';

/** Matches the card files in an export's ZIP file, including the names that earlier releases used. */
const EXPORT_PATH_PATTERN = new RegExp(`${NOTE_TYPE_FILE_PATTERN.source}|(?:^|/)quorum-(?:selected-)?cards\\.txt$`);

const isImageFile = ({ name }: File): boolean => /\.(?:png|jpe?g|gif|webp|avif|bmp|svg)$/i.test(name);

/**
 * Works out what kind of source the input is, and reads its text. An Anki package is returned unopened, for the caller
 * to parse.
 */
export async function openImportSource(input: ImportInput): Promise<Result<ImportSource, ImportSourceError>> {
  if (typeof input === 'string') {
    return new Blob([input]).size > MAX_IMPORT_FILE_BYTES
      ? failed('tooLarge')
      : createTextSource(PASTED_IMPORT_NAME, [{ name: '', text: input }], []);
  }
  const cardFiles = input
    .filter((file) => !isImageFile(file))
    .sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
  const [firstFile] = cardFiles;
  if (firstFile === undefined) return failed('onlyPictures');
  const filesResult = await readCardFiles(cardFiles);
  if (!filesResult.ok) {
    return filesResult.error === 'archive' ? openArchiveSource(firstFile) : failed(filesResult.error);
  }
  const [{ name } = firstFile, ...otherFiles] = filesResult.value;
  const sourceName = otherFiles.length > 0 ? `${name} and ${otherFiles.length} more` : name;
  return createTextSource(sourceName, filesResult.value, input.filter(isImageFile));
}

/** Reads one file of any kind, several Markdown files, or the files of one export, which become a single table. */
async function readCardFiles(
  cardFiles: readonly File[],
): Promise<Result<readonly TextFile[], CardFileError | 'severalFiles'>> {
  const hasSeveral = cardFiles.length > 1;
  const needsJoining = hasSeveral && !cardFiles.every(({ name }) => hasMarkdownExtension(name));
  if (needsJoining && !cardFiles.every(({ name }) => NOTE_TYPE_FILE_PATTERN.test(name))) return failed('severalFiles');
  const totalBytes = cardFiles.reduce((sum, { size }) => sum + size, 0);
  if (hasSeveral && totalBytes > MAX_IMPORT_FILE_BYTES) return failed('tooLarge');
  const files: TextFile[] = [];
  for (const file of cardFiles) {
    const textResult = await readFileText(file);
    if (!textResult.ok) return hasSeveral && textResult.error === 'archive' ? failed('severalFiles') : textResult;
    files.push({ name: file.name, text: textResult.value });
  }
  if (!needsJoining) return ok(files);
  const table = joinExportFiles(files);
  return table ? ok([table]) : failed('severalFiles');
}

/** A ZIP file is either a Quorum card export with its images, or is assumed to be an Anki package. */
async function openArchiveSource(file: File): Promise<Result<ImportSource, ImportSourceError>> {
  const archiveResult = await openArchiveIfZip(file, EXPORT_PATH_PATTERN, Infinity);
  const error = archiveResult.ok ? null : toImportSourceError(archiveResult.error);
  if (error !== null) return failed(error);
  const archive = archiveResult.ok && archiveResult.value;
  if (!archive) return ok({ kind: 'package', name: file.name, file });
  const filesResult = await readCardFiles(archive.texts);
  if (!filesResult.ok) {
    const { error: readError } = filesResult;
    return failed(readError === 'archive' || readError === 'severalFiles' ? 'severalDecks' : readError);
  }
  // The archive looks up an image by its ID, which is the file name without the extension. It applies its own size
  // limit instead of `maxBytes`, so an image that's too large is reported as missing (`undefined`).
  const readMediaFile: ReadMediaFile = (name) => archive.imageCopy(name.replace(/\.\w+$/, ''));
  return ok({ kind: 'table', name: file.name, files: filesResult.value, readMediaFile });
}

/** Returns `null` to leave the file to the Anki package parser, which reports its own errors. */
function toImportSourceError(error: ArchiveError): ImportSourceError | null {
  if (error.kind === 'archive-encrypted') return 'encrypted';
  if (error.kind === 'too-large') return 'tooLarge';
  const isBackup =
    error.kind === 'archive-without-text' && error.names.some((name) => /quorum[^/]*\.jsonl$/.test(name));
  return isBackup ? 'backup' : null;
}

function detectTextFormat([file, otherFile]: readonly TextFile[]): 'table' | 'json' | 'markdown' {
  if (!file || otherFile) return 'markdown';
  // A chat reply is judged by the text in its fences, so a `.md` file can hold rows.
  const fenced = findFencedCards(file.text);
  if (isJson({ ...file, text: fenced?.text ?? file.text })) return 'json';
  return isMarkdown(fenced ? { name: '', text: fenced.text } : file) ? 'markdown' : 'table';
}

function createTextSource(
  name: string,
  files: readonly TextFile[],
  imageFiles: readonly File[],
): Result<ImportSource, 'empty'> {
  if (files.every(({ text }) => text.trim() === '')) return failed('empty');
  const imagesByName = new Map(imageFiles.map((file) => [file.name.normalize(), file]));
  // Quorum's own exports refer to an image by its ID (32 hex digits), without the file extension.
  for (const file of imageFiles) if (/^[0-9a-f]{32}\./.test(file.name)) imagesByName.set(file.name.slice(0, 32), file);
  // Browsers don't reveal which folder a selected file is in, so we match on the file name alone.
  // Resolves with `undefined` if there's no such file, and with `null` if it's too large.
  const readMediaFile: ReadMediaFile = async (path, maxBytes) => {
    const file = imagesByName.get(path.slice(path.lastIndexOf('/') + 1).normalize());
    return file && (file.size <= maxBytes ? new Uint8Array(await file.arrayBuffer()) : null);
  };
  return ok({ kind: detectTextFormat(files), name, files, readMediaFile });
}
