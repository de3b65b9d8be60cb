import { counted } from '#base/counted.ts';
import { joinedPath } from './json-path.ts';

/** A value together with the place where it was written, so that authors can find what is wrong with it. */
export interface Located<Value> {
  readonly value: Value;
  readonly file: string;
  /** The JSON path of the value in its file, as in `cards[3]`. Empty if the value is the whole file. */
  readonly path: string;
}

/** Something wrong with the content, with enough detail for its author to find and fix it. */
export interface ContentIssue {
  readonly file: string;
  /** The JSON path in the file, or empty for the file as a whole. */
  readonly path: string;
  readonly reason: string;
  /** The app works in spite of it, so only a course with `isStrict` is told. */
  readonly isTaste?: true;
}

type FileLocation = Omit<Located<unknown>, 'value'>;

/** A part of a located value. `path` says where it is in that value. */
export const partAt = <Value>(whole: FileLocation, path: string, value: Value): Located<Value> => ({
  value,
  file: whole.file,
  path: joinedPath(whole.path, path),
});

export const issueAt = (location: FileLocation, path: string, reason: string): ContentIssue => ({
  file: location.file,
  path: joinedPath(location.path, path),
  reason,
});

/** One issue if something is wrong, and otherwise none. */
export const issueIf = (
  isWrong: boolean,
  location: FileLocation,
  path: string,
  reason: string,
): readonly ContentIssue[] => (isWrong ? [issueAt(location, path, reason)] : []);

export const ofTaste = (issues: readonly ContentIssue[]): readonly ContentIssue[] =>
  issues.map((issue) => ({ ...issue, isTaste: true }));

export function issueLine(issue: ContentIssue): string {
  return [issue.file, issue.path, issue.reason].filter((part) => part !== '').join(': ');
}

export function issueReport(issues: readonly ContentIssue[]): string {
  return [`The content has ${counted(issues.length, 'issue')}:`, ...issues.map(issueLine)].join('\n');
}

export const ignoredReport = (ignored: readonly ContentIssue[]): string =>
  ['Warning: some of what you wrote is missing from the course:', ...ignored.map(issueLine)].join('\n');

/** What a check ends with, or `null` if it has found nothing. */
export function checkReport(issues: readonly ContentIssue[], ignored: readonly ContentIssue[]): string | null {
  const parts = [issues.length > 0 && issueReport(issues), ignored.length > 0 && ignoredReport(ignored)];
  return parts.filter(Boolean).join('\n') || null;
}
