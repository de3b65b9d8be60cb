/** Decides which issues stop a build, and formats what the build prints about them. */
import { formatCount } from '#base/plural.ts';
import { formatIssue, type ContentIssue, type Severity } from './issue.ts';

/** `draft` is `vite build --mode draft`, `serve` is `npm start` or `npm run dev`, and `publish` is a build or an export. */
export type BuildPurpose = 'draft' | 'serve' | 'publish';

export interface ContentFindings {
  /** The content check fails on any of these. */
  readonly issues: readonly ContentIssue[];
  /** These never stop a command. */
  readonly warnings: readonly ContentIssue[];
}

export interface BuildVerdict {
  readonly mustStop: boolean;
  /** The text to print, or `null` if there is nothing to report. */
  readonly report: string | null;
}

/** The most serious comes first. */
const SEVERITIES: readonly Severity[] = ['broken', 'progress', 'flaw', 'style'];

const STOPS_FOR: Readonly<Record<BuildPurpose, readonly Severity[]>> = {
  draft: [],
  serve: ['broken'],
  publish: ['broken', 'progress'],
};

/** More warnings than this would scroll the first ones off the screen. */
const MOST_WARNINGS = 25;

export function decideBuildVerdict({ issues, warnings }: ContentFindings, purpose: BuildPurpose): BuildVerdict {
  const errors = issues.filter((issue) => STOPS_FOR[purpose].includes(severityOf(issue)));
  if (errors.length > 0) return { mustStop: true, report: stopReport(errors) };
  const all = [...issues.toSorted((one, other) => rankOf(one) - rankOf(other)), ...warnings];
  return { mustStop: false, report: all.length > 0 ? warningReport(all) : null };
}

export function formatIssueReport(issues: readonly ContentIssue[]): string {
  return [`The content has ${formatCount(issues.length, 'issue')}:`, ...issues.map(formatIssue)].join('\n');
}

const severityOf = ({ severity = 'broken' }: ContentIssue): Severity => severity;
const rankOf = (issue: ContentIssue): number => SEVERITIES.indexOf(severityOf(issue));

function stopReport(errors: readonly ContentIssue[]): string {
  const isBroken = errors.some((error) => severityOf(error) === 'broken');
  const reason = isBroken
    ? 'The app can’t show the course until you fix this.'
    : 'Publishing this could damage learners’ progress. You can still try it out with “npm start”.';
  return `${formatIssueReport(errors)}\n${reason}`;
}

function warningReport(warnings: readonly ContentIssue[]): string {
  const shown = warnings.slice(0, MOST_WARNINGS);
  const files = [...new Set(shown.map(({ file }) => file))];
  const linesOf = (file: string): readonly string[] =>
    shown.filter((each) => each.file === file).map((each) => `  ${formatIssue({ ...each, file: '' })}`);
  const hidden = warnings.length - shown.length;
  return [
    `The content has ${formatCount(warnings.length, 'warning')}:`,
    ...files.flatMap((file) => [file, ...linesOf(file)]),
    ...(hidden > 0 ? [`… and ${hidden} more. Run “npm run content:check” to see them all.`] : []),
  ].join('\n');
}
