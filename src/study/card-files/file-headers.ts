/** The `#key:value` lines at the top of Anki's text files, and the `sep=;` that Excel understands. */
import { standardSeparators } from './separator.ts';

export interface FileHeaders {
  /** The number of lines before the first row. */
  readonly lines: number;
  /** Whether any line is one of Anki's. Only then is a row that starts with `#` a comment. */
  readonly isAnki: boolean;
  /** By their keys in lower case. */
  readonly values: ReadonlyMap<string, string>;
}

const HEADER =
  /^"?#\s*(separator|html|tags|columns|notetype|deck|if matches|match scope|(?:guid|notetype|deck|tags) column)\s*:(.*)$/i;

export function readHeaders(lines: readonly string[]): FileHeaders {
  const values = new Map<string, string>();
  let count = 0;
  let isAnki = false;
  for (const [index, line] of lines.entries()) {
    const [, key, value = ''] = HEADER.exec(line) ?? (index === 0 ? /^(tags):(?!:)([^\t,;]*)$/.exec(line) : null) ?? [];
    const ofExcel = /^"?sep=(.)"?[,;\t]*$/i.exec(line)?.[1];
    if (key !== undefined) values.set(key.toLowerCase(), value);
    else if (ofExcel !== undefined) values.set('separator', ofExcel);
    else if (line.startsWith('#') || line.trim() === '') continue;
    else break;
    count = index + 1;
    isAnki ||= key !== undefined;
  }
  return { lines: count, isAnki, values };
}

/** A spreadsheet that has saved the file again pads the headers with separators. */
export const getHeaderValue = ({ values }: FileHeaders, key: string): string =>
  /^[^]*[^"\s,;]/.exec(values.get(key) ?? '')?.[0].trim() ?? '';

/** The index of the column that a header names, or -1. */
export function getDeclaredColumn(headers: FileHeaders, role: 'guid' | 'notetype' | 'deck' | 'tags'): number {
  const number = Number(getHeaderValue(headers, `${role} column`));
  return Number.isInteger(number) && number > 0 ? number - 1 : -1;
}

export function getDeclaredSeparator(headers: FileHeaders): string | undefined {
  const value = headers.values.get('separator') ?? '';
  const character = value.trim()[0] ?? value[0] ?? '';
  return (
    standardSeparators.get(getHeaderValue(headers, 'separator').toLowerCase()) ??
    [...standardSeparators.values()].find((separator) => separator === character)
  );
}
