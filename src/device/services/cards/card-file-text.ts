/** Reads a card file's text in whichever encoding it was saved, and detects files that can't be imported as text. */
import { failed, ok, type Result } from '#base/result.ts';
import { MAX_IMPORT_FILE_BYTES } from '#study/card-files/limits.ts';

/**
 * `archive` is a ZIP file, which may well be an Anki package. `textAsPackage` is a text file that's named like a
 * package or ZIP file, and `notTable` is any other binary file or a document such as a PDF.
 */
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
  /** The legacy encoding that we assumed because the file isn't Unicode, or an empty string if it is. */
  readonly legacyEncoding: string;
}

/** Decodes the file as UTF-16 or UTF-8, or else in `legacyEncoding`. */
export async function readFileText(
  file: File,
  legacyEncoding = 'windows-1252',
): Promise<Result<FileText, CardFileError>> {
  try {
    const firstBytes = new Uint8Array(await file.slice(0, 4096).arrayBuffer());
    const utf16Encoding = detectUtf16(firstBytes);
    const error = detectFileError(file.name, new TextDecoder(utf16Encoding ?? 'utf-8').decode(firstBytes));
    if (error !== null) return failed(error);
    if (file.size > MAX_IMPORT_FILE_BYTES) return failed('tooLarge');
    const bytes = await file.arrayBuffer();
    const text = new TextDecoder(utf16Encoding ?? 'utf-8').decode(bytes);
    if (utf16Encoding !== null || isUtf8(text)) return ok({ text, legacyEncoding: '' });
    return ok({ text: new TextDecoder(legacyEncoding).decode(bytes), legacyEncoding });
  } catch {
    // The file was moved after it was selected, or it's on a cloud drive that's unreachable.
    return failed('unreadable');
  }
}

/** UTF-16 needs at least one zero in this many bytes. Rarer zeros are treated as corruption. */
const MAX_BYTES_PER_ZERO = 50;
/**
 * Zeros at odd offsets must outnumber those at even offsets by more than this factor, or vice versa. We can't require
 * all of them to agree, because a few characters have their zero in the other byte.
 */
const MIN_ZERO_RATIO = 4;

/**
 * Returns the UTF-16 encoding's name, or `null` if the file isn't UTF-16. Without a byte order mark, we rely on the
 * zero byte that each separator and Latin letter has in UTF-16.
 */
function detectUtf16(bytes: Uint8Array): string | null {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le';
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return 'utf-16be';
  const countZeros = (parity: number) => bytes.filter((byte, index) => byte === 0 && index % 2 === parity).length;
  const evenZeros = countZeros(0);
  const oddZeros = countZeros(1);
  if (Math.max(evenZeros, oddZeros) < bytes.length / MAX_BYTES_PER_ZERO) return null;
  if (oddZeros > MIN_ZERO_RATIO * evenZeros) return 'utf-16le';
  return evenZeros > MIN_ZERO_RATIO * oddZeros ? 'utf-16be' : null;
}

/**
 * Whether text that was decoded as UTF-8 really is UTF-8. A few corrupt bytes are tolerated: around the first error,
 * fewer than a quarter of the non-ASCII characters may be decoding errors.
 */
function isUtf8(text: string): boolean {
  const firstErrorIndex = text.indexOf('\uFFFD');
  if (firstErrorIndex < 0) return true;
  const sample = text.slice(Math.max(0, firstErrorIndex - 100_000), firstErrorIndex + 100_000);
  const nonAsciiCount = sample.replaceAll(/[ -~\s]+/g, '').length;
  const errorCount = sample.split('\uFFFD').length - 1;
  return nonAsciiCount > 4 * errorCount;
}

/**
 * Returns the reason why a file can't be imported as text, judging by its name and the start of its text, or `null` if
 * it can.
 */
function detectFileError(fileName: string, textStart: string): CardFileError | null {
  // Three or more of the lowest control characters mark the file as binary.
  // oxlint-disable-next-line no-control-regex -- these characters tell a binary file from text
  const isBinary = textStart.split(/[\0-\x06]/).length > 3;
  const hasPackageName = /\.(?:apkg|colpkg)$/i.test(fileName);
  if (isBinary && (hasPackageName || /^PK.*collection\.anki2/s.test(textStart))) return 'archive';
  if (isBinary && (/\.(?:xls\w?|ods|numbers)$/i.test(fileName) || /xl\/|\.spreadsheet/.test(textStart))) {
    return 'workbook';
  }
  // Every ZIP file starts with "PK".
  if (isBinary && textStart.startsWith('PK')) return 'archive';
  if (/^\s*\{\s*"format"\s*:\s*"quorum/.test(textStart)) return 'backup';
  if (['QSYN\x01', 'QIMG\x01'].some((signature) => textStart.startsWith(signature))) return 'syncFile';
  // A failed download often saves the server's error message under the deck's file name.
  if (!isBinary && textStart !== '' && (hasPackageName || /\.zip$/i.test(fileName))) return 'textAsPackage';
  return isBinary || isOtherFormat(textStart.trimStart()) ? 'notTable' : null;
}

/** The start of a PDF, RTF, XML or HTML document. */
const FORMAT_SIGNATURE = /^(?:%PDF|\{\\rtf|<\?xml|<!doctype html>\s*<|<html)/i;
/** A short first cell, followed by a tab and a second cell that doesn't start with a tag. */
const CELL_BEFORE_TAB = /^[^\t\r\n]{1,80}\t *[^\s<]/;
/**
 * A tag and then a separator on the same line, as in `<html>, The root element`, unless that line closes the document.
 */
const TAG_BEFORE_SEPARATOR = /^<[^<>]*>[^<\r\n]*(?:[,;|]|::| - )(?!.*<\/html>)/i;

/**
 * Whether the text is a document rather than a table. A card's question might be a signature such as `<html>`, but in
 * that case a separator and the answer follow on the same line.
 */
const isOtherFormat = (textStart: string): boolean =>
  FORMAT_SIGNATURE.test(textStart) && !CELL_BEFORE_TAB.test(textStart) && !TAG_BEFORE_SEPARATOR.test(textStart);
