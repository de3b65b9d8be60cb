/** Tells what kind of source the learner has chosen for an import, and reads its text. */
import { failed, ok, type Result } from '#base/result.ts';
import { isJson } from '#study/card-files/json/is-json.ts';
import { MAX_IMPORT_FILE_BYTES } from '#study/card-files/limits.ts';
import { hasMarkdownExtension, isMarkdown, type TextFile } from '#study/card-files/markdown/is-markdown.ts';
import { PASTED_IMPORT_NAME } from '#study/progress/decks/imports.ts';
import { type ArchiveError, openArchiveIfZip } from '#device/services/images/image-files.ts';
import type { ReadMediaFile } from '#device/storage/named-images.ts';
import { type CardFileError, readFileText } from './card-file-text.ts';

/** Pasted text, or files. Pictures may be among them. */
export type ImportInput = string | readonly File[];

export type ImportSource =
  | { readonly kind: 'package'; readonly name: string; readonly file: File }
  | {
      readonly kind: 'table' | 'json' | 'markdown';
      readonly name: string;
      /** Only Markdown comes in several files. */
      readonly files: readonly TextFile[];
      /** The older encoding that was assumed, because a file is not Unicode. Otherwise empty. */
      readonly legacyEncoding: string;
      readonly medium: ReadMediaFile;
    };

export type ImportSourceError =
  | Exclude<CardFileError, 'archive'>
  | 'severalFiles'
  | 'onlyPictures'
  | 'empty'
  | 'encrypted'
  | 'severalDecks';

const isPicture = ({ name }: File): boolean => /\.(?:png|jpe?g|gif|webp|avif|bmp|svg)$/i.test(name);

export async function openImportSource(
  chosen: ImportInput,
  encoding?: string,
): Promise<Result<ImportSource, ImportSourceError>> {
  if (typeof chosen === 'string') {
    return new Blob([chosen]).size > MAX_IMPORT_FILE_BYTES
      ? failed('tooLarge')
      : textSource(PASTED_IMPORT_NAME, [{ name: '', text: chosen }], '', []);
  }
  const others = chosen
    .filter((file) => !isPicture(file))
    .sort((one, other) => one.name.localeCompare(other.name, 'en', { numeric: true }));
  const [first] = others;
  if (first === undefined) return failed('onlyPictures');
  if (others.length > 1 && !others.every(({ name }) => hasMarkdownExtension(name))) return failed('severalFiles');
  if (others.length > 1 && others.reduce((sum, { size }) => sum + size, 0) > MAX_IMPORT_FILE_BYTES) {
    return failed('tooLarge');
  }
  const files: TextFile[] = [];
  let legacyEncoding = '';
  for (const file of others) {
    const read = await readFileText(file, encoding);
    if (read.ok) files.push({ name: file.name, text: read.value.text });
    else if (read.error !== 'archive') return failed(read.error);
    else return others.length > 1 ? failed('severalFiles') : archiveSource(file);
    legacyEncoding ||= read.value.legacyEncoding;
  }
  const name = others.length > 1 ? `${first.name} and ${others.length - 1} more` : first.name;
  return textSource(name, files, legacyEncoding, chosen.filter(isPicture));
}

/** An archive is either a file of cards that Quorum has packed with their pictures, or taken for an Anki package. */
async function archiveSource(file: File): Promise<Result<ImportSource, ImportSourceError>> {
  const opened = await openArchiveIfZip(file, /(?:^|\/)quorum-(?:selected-)?cards\.txt$/);
  const refusal = opened.ok ? null : refusalOf(opened.error);
  if (refusal !== null) return failed(refusal);
  const archive = opened.ok && opened.value;
  if (!archive) return ok({ kind: 'package', name: file.name, file });
  const read = await readFileText(archive.text);
  if (!read.ok) return failed(read.error === 'archive' ? 'severalFiles' : read.error);
  const medium: ReadMediaFile = async (name) => (await archive.image(name.replace(/\.\w+$/, '')))?.bytes;
  return ok({
    kind: 'table',
    name: file.name,
    files: [{ name: archive.text.name, text: read.value.text }],
    legacyEncoding: '',
    medium,
  });
}

/** Returns `null` if the reader of Anki's packages should have a look, which names its own causes. */
function refusalOf(error: ArchiveError): ImportSourceError | null {
  if (error.kind === 'archive-encrypted') return 'encrypted';
  if (error.kind === 'archive-with-several') return 'severalDecks';
  if (error.kind === 'too-large') return 'tooLarge';
  const isBackup =
    error.kind === 'archive-without-text' && error.names.some((name) => /quorum[^/]*\.jsonl$/.test(name));
  return isBackup ? 'backup' : null;
}

function kindOf(files: readonly TextFile[]): 'table' | 'json' | 'markdown' {
  if (files.length > 1) return 'markdown';
  if (files.some(isJson)) return 'json';
  return files.some(isMarkdown) ? 'markdown' : 'table';
}

function textSource(
  name: string,
  files: readonly TextFile[],
  legacyEncoding: string,
  pictures: readonly File[],
): Result<ImportSource, 'empty'> {
  if (files.every(({ text }) => text.trim() === '')) return failed('empty');
  const byName = new Map(pictures.map((file) => [file.name.normalize(), file]));
  // Quorum's own files name a picture by its id, without the extension of its file.
  for (const file of pictures) if (/^[0-9a-f]{32}\./.test(file.name)) byName.set(file.name.slice(0, 32), file);
  // A browser does not tell the folder of a chosen file.
  const medium: ReadMediaFile = async (path, mostBytes) => {
    const file = byName.get(path.slice(path.lastIndexOf('/') + 1).normalize());
    return file && (file.size <= mostBytes ? new Uint8Array(await file.arrayBuffer()) : null);
  };
  return ok({
    kind: kindOf(files),
    name,
    files,
    legacyEncoding,
    medium,
  });
}
