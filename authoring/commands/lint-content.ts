import { parseArgs } from 'node:util';
import { findingsOf, parsedContent } from '../build-content.ts';
import { countsOf } from '../course-counts.ts';
import { issuesThatApply } from '../course.ts';
import { issueLine } from '../issue.ts';
import { amountIssues } from '../lint/amount-rules.ts';
import { completeModules } from '#authoring/lint/lint-index.ts';
import { warningsOf } from '../lint/warnings.ts';
import { readContent } from '../parse/read-content.ts';
import { printCheck } from './print-check.ts';

/**
 * Prints everything that is wrong with the content. `--amounts` also lists what each module still lacks, even if
 * its module.json has no `amounts`. `--counts` prints words, minutes, how often “Both” is the key, and how the code was checked.
 */
export function main(root: string): number {
  const { values } = parseArgs({
    args: process.argv.slice(3),
    options: { amounts: { type: 'boolean' }, counts: { type: 'boolean' } },
  });
  const parsed = parsedContent(readContent(root));
  const { issues, warnings } = findingsOf(parsed);
  const course = parsed.ok ? parsed.value : undefined;
  if (values.counts && course) for (const module of completeModules(course)) console.log(countsOf(module));
  if (values.amounts && course) {
    for (const module of completeModules(course)) {
      const missing = amountIssues(module);
      console.log(`${module.module.value.id}: ${missing.length} amounts are not right`);
      for (const issue of missing) console.log(`  ${issueLine(issue)}`);
    }
  }
  const advice = course ? issuesThatApply(course, warningsOf(course)) : [];
  return printCheck({ issues, warnings: [...advice, ...warnings] });
}
