import { issueLine } from '../issue.ts';
import { issueReport, type Findings } from '../verdict.ts';

/** Prints the result of the content check, which fails on an issue of any severity, and returns the exit code. */
export function printCheck({ issues, warnings }: Findings): number {
  for (const warning of warnings) console.log(`Warning: ${issueLine(warning)}`);
  console.log(issues.length === 0 ? 'The content follows every rule.' : issueReport(issues));
  return issues.length === 0 ? 0 : 1;
}
