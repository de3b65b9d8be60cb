import { formatIssue } from '../issue.ts';
import { formatIssueReport, type ContentFindings } from '../verdict.ts';

/** Prints the result of the content check and returns the exit code. An issue of any severity fails the check. */
export function printCheckResult({ issues, warnings }: ContentFindings): number {
  for (const warning of warnings) console.log(`Warning: ${formatIssue(warning)}`);
  console.log(issues.length === 0 ? 'The content follows every rule.' : formatIssueReport(issues));
  return issues.length === 0 ? 0 : 1;
}
