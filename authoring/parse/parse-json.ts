import { failed, ok, type Result } from '#base/result.ts';
import type { ContentIssue } from '../issue.ts';
import { describeJsonSyntaxError } from './syntax-error.ts';

export interface ContentFile {
  /** The path from the repository's root, with forward slashes, as in `content/<track>/track.json`. */
  readonly path: string;
  readonly text: string;
  /** Set if the file's bytes couldn't be decoded as text. */
  readonly error?: string;
}

/** Parses a file as JSON. On failure, the issue gives the error's line number and likely cause. */
export function parseJson(file: ContentFile): Result<unknown, ContentIssue> {
  if (file.error !== undefined) return failed({ file: file.path, path: '', reason: file.error });
  try {
    return ok(JSON.parse(file.text));
  } catch (error) {
    return failed({ file: file.path, path: '', reason: describeJsonSyntaxError(file.text) ?? String(error) });
  }
}
