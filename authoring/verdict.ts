/** Decides which issues stop a build, and formats the report that the build prints. */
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

/** Ordered from most to least serious. */
const SEVERITIES: readonly Severity[] = ['broken', 'progress', 'flaw', 'style'];

const BLOCKING_SEVERITIES: Readonly<Record<BuildPurpose, readonly Severity[]>> = {
  draft: [],
  serve: ['broken'],
  publish: ['broken', 'progress'],
};

/** More warnings than this would scroll the first ones off the screen. */
const MAX_PRINTED_WARNINGS = 25;

/** Stops if any issue is serious enough for this purpose. Otherwise, all the issues are reported as warnings. */
export function decideBuildVerdict({ issues, warnings }: ContentFindings, purpose: BuildPurpose): BuildVerdict {
  const errors = issues.filter((issue) => BLOCKING_SEVERITIES[purpose].includes(getSeverity(issue)));
  if (errors.length > 0) return { mustStop: true, report: formatStopReport(errors) };
  const allWarnings = [...issues.toSorted((a, b) => getSeverityRank(a) - getSeverityRank(b)), ...warnings];
  return { mustStop: false, report: allWarnings.length > 0 ? formatWarningReport(allWarnings) : null };
}

export function formatIssueReport(issues: readonly ContentIssue[]): string {
  return [`The content has ${formatCount(issues.length, 'issue')}:`, ...issues.map(formatIssue)].join('\n');
}

const getSeverity = ({ severity = 'broken' }: ContentIssue): Severity => severity;
const getSeverityRank = (issue: ContentIssue): number => SEVERITIES.indexOf(getSeverity(issue));

function formatStopReport(errors: readonly ContentIssue[]): string {
  const isBroken = errors.some((error) => getSeverity(error) === 'broken');
  const reason = isBroken
    ? 'The app can’t show the course until you fix this.'
    : 'Publishing this could damage learners’ progress. You can still try it out with “npm start”.';
  return `${formatIssueReport(errors)}\n${reason}`;
}

function formatWarningReport(warnings: readonly ContentIssue[]): string {
  const printedWarnings = warnings.slice(0, MAX_PRINTED_WARNINGS);
  const files = [...new Set(printedWarnings.map(({ file }) => file))];
  const formatFileWarnings = (file: string): readonly string[] =>
    printedWarnings
      .filter((warning) => warning.file === file)
      .map((warning) => `  ${formatIssue({ ...warning, file: '' })}`);
  const hiddenCount = warnings.length - printedWarnings.length;
  return [
    `The content has ${formatCount(warnings.length, 'warning')}:`,
    ...files.flatMap((file) => [file, ...formatFileWarnings(file)]),
    ...(hiddenCount > 0 ? [`… and ${hiddenCount} more. Run “npm run content:check” to see them all.`] : []),
  ].join('\n');
}
