import { collectFindings, parseContent } from '../build-content.ts';
import { formatModuleCounts } from '../course-counts.ts';
import { filterApplicableIssues } from '../course.ts';
import { formatIssue } from '../issue.ts';
import { checkModuleAmounts } from '../lint/amount-rules.ts';
import { formatCaseCounts } from '../lint/guessable-cases.ts';
import { listCompleteModules } from '#authoring/lint/lint-index.ts';
import { findAdvisoryWarnings } from '../lint/warnings.ts';
import { readContent } from '../parse/read-content.ts';
import { printCheckResult } from './print-check.ts';
import { parseArguments } from './parse-arguments.ts';

/**
 * Prints all content issues and warnings.
 *
 * - `--amounts` also lists where each complete module has too little or too much, even if it sets no `amounts`.
 * - `--counts` prints word counts, minutes, how often “Both” is the correct answer, how the code was checked, and
 *   how guessable the cases are.
 */
function main(root: string): number {
  const { values } = parseArguments({
    options: { amounts: { type: 'boolean' }, counts: { type: 'boolean' } },
  });
  const parsed = parseContent(readContent(root));
  const { issues, warnings } = collectFindings(parsed);
  const course = parsed.ok ? parsed.value : undefined;
  if (values.counts && course) {
    for (const module of listCompleteModules(course)) console.log(formatModuleCounts(module));
    if (course.cases.length > 0) console.log(formatCaseCounts(course));
  }
  if (values.amounts && course) {
    for (const module of listCompleteModules(course)) {
      const amountIssues = checkModuleAmounts(module);
      console.log(`${module.module.value.id}: ${amountIssues.length} amounts are not right`);
      for (const issue of amountIssues) console.log(`  ${formatIssue(issue)}`);
    }
  }
  const advisoryWarnings = course ? filterApplicableIssues(course, findAdvisoryWarnings(course)) : [];
  return printCheckResult({ issues, warnings: [...advisoryWarnings, ...warnings] });
}

process.exitCode = main(process.cwd());
