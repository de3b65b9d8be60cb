import { failed, ok, type Result } from '#base/result.ts';
import type { ContentIssue } from '../issue.ts';

export interface ContentFile {
  /** The path from the root of the repository, with slashes, as in `content/<track>/track.json`. */
  readonly path: string;
  readonly text: string;
  /** Why the bytes of the file could not be read as text. */
  readonly error?: string;
}

/** Parses a file as JSON. If that fails, the issue names the line with the error. */
export function parseJson(file: ContentFile): Result<unknown, ContentIssue> {
  if (file.error !== undefined) return failed({ file: file.path, path: '', reason: file.error });
  try {
    return ok(JSON.parse(file.text));
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    const position = errorPosition(file.text, message);
    const line = file.text.slice(0, position).split('\n').length;
    const bracket = /,\s*([\]}])$/.exec(file.text.slice(0, position + 1))?.[1];
    const advice = bracket === undefined ? '' : `; remove the comma before “${bracket}”`;
    return failed({ file: file.path, path: '', reason: `line ${line}: ${message.replaceAll(/\s+/g, ' ')}${advice}` });
  }
}

/**
 * Finds the position of a syntax error. JavaScript engines report it either as a number, or by quoting the text up to
 * ten characters around the unexpected token.
 */
function errorPosition(text: string, message: string): number {
  const position = /at position (\d+)/.exec(message)?.[1];
  if (position !== undefined) return Number(position);
  const [, token = '', cut, around = ''] = /token '(.)', (\.\.\.)?"(.*)"(?:\.\.\.)? is not valid/su.exec(message) ?? [];
  const start = text.indexOf(around);
  if (token === '' || start < 0) return text.length;
  return cut === undefined ? text.indexOf(token) : start + 10;
}
