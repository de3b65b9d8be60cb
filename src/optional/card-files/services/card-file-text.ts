/** Reads a card file as UTF-8, and detects files that can't be imported as text. */
import { failed, ok, type Result } from '#base/result.ts';
import { MAX_IMPORT_FILE_BYTES } from '#optional/card-files/rules/limits.ts';

/**
 * `archive` is a ZIP file, which may well be an Anki package. `textAsPackage` is a text file that's named like a
 * package or ZIP file, and `notTable` is a document such as a PDF. `notUtf8` names the file, because several can be
 * imported together.
 */
export type CardFileError =
  | 'archive'
  | 'workbook'
  | 'backup'
  | 'syncFile'
  | 'textAsPackage'
  | 'notTable'
  | 'tooLarge'
  | 'unreadable'
  | { readonly kind: 'notUtf8'; readonly name: string };

export async function readFileText(file: File): Promise<Result<string, CardFileError>> {
  try {
    const error = detectFileError(file.name, await file.slice(0, 4096).text());
    if (error !== null) return failed(error);
    if (file.size > MAX_IMPORT_FILE_BYTES) return failed('tooLarge');
    return ok(new TextDecoder('utf-8', { fatal: true }).decode(await file.arrayBuffer()));
  } catch (error) {
    // Any other error means that the file was moved after it was selected, or is on an unreachable cloud drive.
    return failed(error instanceof TypeError ? { kind: 'notUtf8', name: file.name } : 'unreadable');
  }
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
  if (isOtherFormat(textStart.trimStart())) return 'notTable';
  // This includes UTF-16 without a byte order mark, which can be valid UTF-8 but is full of zero bytes.
  return isBinary ? { kind: 'notUtf8', name: fileName } : null;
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
