import { joinJsonPaths } from './json-path.ts';

/** A value along with its location in the content files, so that an issue can point the author to it. */
export interface Located<Value> {
  readonly value: Value;
  readonly file: string;
  /** The value's JSON path in its file, such as `cards[3]`. Empty if the value is the whole file. */
  readonly path: string;
}

/**
 * How much an issue affects the app. `verdict.ts` uses this to decide which commands must stop.
 * - `broken`: the app can't show the content, or can't mark an answer.
 * - `progress`: the app works, but publishing the change could damage learners' progress.
 * - `flaw`: the app works, but something is missing, misleading or badly laid out.
 * - `style`: the content breaks our house style, which only applies to a course with `isStrict`.
 */
export type Severity = 'broken' | 'progress' | 'flaw' | 'style';

/** A problem with the content, with enough detail for its author to find and fix it. */
export interface ContentIssue {
  readonly file: string;
  /** The JSON path in the file, or empty for the file as a whole. */
  readonly path: string;
  readonly reason: string;
  /** What to write instead, if the reason doesn't already say so. */
  readonly remedy?: string | undefined;
  /** Absent for parse errors, which count as `broken`. */
  readonly severity?: Severity;
}

type FileLocation = Omit<Located<unknown>, 'value'>;

/** Attaches a location to a nested value. `path` is relative to the parent. */
export const locateChild = <Value>(parent: FileLocation, path: string, value: Value): Located<Value> => ({
  value,
  file: parent.file,
  path: joinJsonPaths(parent.path, path),
});

/** Creates an issue at `path`, which is relative to `location`. Pass '' for the location itself. */
export const issueAt = (location: FileLocation, path: string, reason: string): ContentIssue => ({
  file: location.file,
  path: joinJsonPaths(location.path, path),
  reason,
});

/** Returns a list with one issue if `isWrong`, and an empty list otherwise. */
export const issueIf = (
  isWrong: boolean,
  location: FileLocation,
  path: string,
  reason: string,
): readonly ContentIssue[] => (isWrong ? [issueAt(location, path, reason)] : []);

/** Sets the severity of issues that don't have one yet, so the most specific part of a rule takes precedence. */
export const withSeverity = (severity: Severity, issues: readonly ContentIssue[]): readonly ContentIssue[] =>
  issues.map((issue) => ({ severity, ...issue }));

export const markAsFlaw = (issues: readonly ContentIssue[]): readonly ContentIssue[] => withSeverity('flaw', issues);
export const markAsStyle = (issues: readonly ContentIssue[]): readonly ContentIssue[] => withSeverity('style', issues);

export const withRemedy = (remedy: string | undefined, issues: readonly ContentIssue[]): readonly ContentIssue[] =>
  issues.map((issue) => ({ ...issue, remedy }));

export function formatIssue({ file, path, reason, remedy }: ContentIssue): string {
  const line = [file, path, reason].filter((part) => part !== '').join(': ');
  return remedy === undefined ? line : `${line}. ${remedy}`;
}
