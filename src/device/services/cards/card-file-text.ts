/** Reads the text of a file of cards, in whichever encoding it was saved, and recognises files that are not text. */
import { failed, ok, type Result } from '#base/result.ts';
import { MAX_IMPORT_FILE_BYTES } from '#study/card-files/limits.ts';

/** An `archive` is a ZIP file that may well be one of Anki's packages. */
export type CardFileError =
  | 'archive'
  | 'workbook'
  | 'backup'
  | 'syncFile'
  | 'textAsPackage'
  | 'notTable'
  | 'tooLarge'
  | 'unreadable';

export interface FileText {
  readonly text: string;
  /** The older encoding that was assumed, because the file is not Unicode. Otherwise empty. */
  readonly legacyEncoding: string;
}

export async function readFileText(
  file: File,
  legacyEncoding = 'windows-1252',
): Promise<Result<FileText, CardFileError>> {
  try {
    const start = new Uint8Array(await file.slice(0, 4096).arrayBuffer());
    const wide = utf16Of(start);
    const error = errorOf(file.name, new TextDecoder(wide ?? 'utf-8').decode(start));
    if (error !== null) return failed(error);
    if (file.size > MAX_IMPORT_FILE_BYTES) return failed('tooLarge');
    const bytes = await file.arrayBuffer();
    const text = new TextDecoder(wide ?? 'utf-8').decode(bytes);
    if (wide !== null || isUtf8(text)) return ok({ text, legacyEncoding: '' });
    return ok({ text: new TextDecoder(legacyEncoding).decode(bytes), legacyEncoding });
  } catch {
    // The file was moved after it was chosen, or it is in a cloud drive that cannot be reached.
    return failed('unreadable');
  }
}

/** Rarer zero bytes are taken for damage. */
const MOST_BYTES_PER_ZERO = 50;
/** One side must have over this many times the zeros of the other, because a few characters have theirs on the other side. */
const CLEAR_LEAD = 4;

/** Without a byte order mark, UTF-16 shows by the zero bytes on one side of its separators and Latin letters. */
function utf16Of(bytes: Uint8Array): string | null {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le';
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return 'utf-16be';
  const zeros = (side: number) => bytes.filter((byte, index) => byte === 0 && index % 2 === side).length;
  const even = zeros(0);
  const odd = zeros(1);
  if (Math.max(even, odd) < bytes.length / MOST_BYTES_PER_ZERO) return null;
  if (odd > CLEAR_LEAD * even) return 'utf-16le';
  return even > CLEAR_LEAD * odd ? 'utf-16be' : null;
}

/** A few damaged bytes among many good characters do not make a file one of another encoding. */
function isUtf8(text: string): boolean {
  const at = text.indexOf('\uFFFD');
  if (at < 0) return true;
  const near = text.slice(Math.max(0, at - 100_000), at + 100_000);
  const foreign = near.replaceAll(/[ -~\s]+/g, '').length;
  const damaged = near.split('\uFFFD').length - 1;
  return foreign > 4 * damaged;
}

function errorOf(name: string, start: string): CardFileError | null {
  // oxlint-disable-next-line no-control-regex -- these characters tell a binary file from text
  const isBinary = start.split(/[\0-\x06]/).length > 3;
  const hasPackageName = /\.(?:apkg|colpkg)$/i.test(name);
  if (isBinary && (hasPackageName || /^PK.*collection\.anki2/s.test(start))) return 'archive';
  if (isBinary && (/\.(?:xls\w?|ods|numbers)$/i.test(name) || /xl\/|\.spreadsheet/.test(start))) return 'workbook';
  if (isBinary && start.startsWith('PK')) return 'archive';
  if (/^\s*\{\s*"format"\s*:\s*"quorum/.test(start)) return 'backup';
  if (['QSYN\x01', 'QIMG\x01'].some((mark) => start.startsWith(mark))) return 'syncFile';
  // A download that fails often leaves the server's message under the name of the deck.
  if (!isBinary && start !== '' && (hasPackageName || /\.zip$/i.test(name))) return 'textAsPackage';
  return isBinary || isOtherFormat(start.trimStart()) ? 'notTable' : null;
}

const FORMAT_MARK = /^(?:%PDF|\{\\rtf|<\?xml|<!doctype html>\s*<|<html)/i;
const CELL_BEFORE_TAB = /^[^\t\r\n]{1,80}\t *[^\s<]/;
const TAG_BEFORE_SEPARATOR = /^<[^<>]*>[^<\r\n]*(?:[,;|]|::| - )(?!.*<\/html>)/i;

/** A card may ask about the mark of a format, such as `<html>`, and then its answer follows on the same line. */
const isOtherFormat = (start: string): boolean =>
  FORMAT_MARK.test(start) && !CELL_BEFORE_TAB.test(start) && !TAG_BEFORE_SEPARATOR.test(start);
