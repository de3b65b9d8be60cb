import { failed, ok, type Result } from '#base/result.ts';
import type { ContentIssue } from '../issue.ts';
import { describeJsonSyntaxError } from './syntax-error.ts';

export interface ContentFile {
  /** The path from the root of the repository, with slashes, as in `content/<track>/track.json`. */
  readonly path: string;
  readonly text: string;
  /** Why the bytes of the file could not be read as text. */
  readonly error?: string;
}

/** Parses a file as JSON. If that fails, the issue names the line with the error, and its likely cause. */
export function parseJson(file: ContentFile): Result<unknown, ContentIssue> {
  if (file.error !== undefined) return failed({ file: file.path, path: '', reason: file.error });
  try {
    return ok(JSON.parse(file.text));
  } catch (error) {
    return failed({ file: file.path, path: '', reason: describeJsonSyntaxError(file.text) ?? String(error) });
  }
}
