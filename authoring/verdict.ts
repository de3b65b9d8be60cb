/** Decides which issues stop a build, and formats what the build prints about them. */
import { counted } from '#base/plural.ts';
import { issueLine, type ContentIssue, type Severity } from './issue.ts';

/** `draft` is `vite build --mode draft`, `serve` is `npm start` or `npm run dev`, and `publish` is a build or an export. */
export type Purpose = 'draft' | 'serve' | 'publish';

export interface Findings {
  /** The content check fails on any of these. */
  readonly issues: readonly ContentIssue[];
  /** These never stop a command. */
  readonly warnings: readonly ContentIssue[];
}

export interface Verdict {
  readonly mustStop: boolean;
  /** The text to print, or `null` if there is nothing to report. */
  readonly report: string | null;
}

/** The most serious comes first. */
const SEVERITIES: readonly Severity[] = ['broken', 'progress', 'flaw', 'style'];

const STOPS_FOR: Readonly<Record<Purpose, readonly Severity[]>> = {
  draft: [],
  serve: ['broken'],
  publish: ['broken', 'progress'],
};

/** More warnings than this would scroll the first ones off the screen. */
const MOST_WARNINGS = 25;

export function verdictOn({ issues, warnings }: Findings, purpose: Purpose): Verdict {
  const errors = issues.filter((issue) => STOPS_FOR[purpose].includes(severityOf(issue)));
  if (errors.length > 0) return { mustStop: true, report: stopReport(errors) };
  const all = [...issues.toSorted((one, other) => rankOf(one) - rankOf(other)), ...warnings];
  return { mustStop: false, report: all.length > 0 ? warningReport(all) : null };
}

export function issueReport(issues: readonly ContentIssue[]): string {
  return [`The content has ${counted(issues.length, 'issue')}:`, ...issues.map(issueLine)].join('\n');
}

const severityOf = ({ severity = 'broken' }: ContentIssue): Severity => severity;
const rankOf = (issue: ContentIssue): number => SEVERITIES.indexOf(severityOf(issue));

function stopReport(errors: readonly ContentIssue[]): string {
  const isBroken = errors.some((error) => severityOf(error) === 'broken');
  const reason = isBroken
    ? 'The app can’t show the course until you fix this.'
    : 'Publishing this could damage learners’ progress. You can still try it out with “npm start”.';
  return `${issueReport(errors)}\n${reason}`;
}

function warningReport(warnings: readonly ContentIssue[]): string {
  const shown = warnings.slice(0, MOST_WARNINGS);
  const files = [...new Set(shown.map(({ file }) => file))];
  const linesOf = (file: string): readonly string[] =>
    shown.filter((each) => each.file === file).map((each) => `  ${issueLine({ ...each, file: '' })}`);
  const hidden = warnings.length - shown.length;
  return [
    `The content has ${counted(warnings.length, 'warning')}:`,
    ...files.flatMap((file) => [file, ...linesOf(file)]),
    ...(hidden > 0 ? [`… and ${hidden} more. Run “npm run content:check” to see them all.`] : []),
  ].join('\n');
}
