import { checkReport } from '#authoring/issue.ts';
import { compiledContent } from './compiled-content.ts';

/** Checks the course as `npm run content:check` does, but keeps the compiled result for the build and the tests. */
export function main(root: string): number {
  const { issues, ignored } = compiledContent(root);
  console.log(checkReport(issues, ignored) ?? 'The content follows every rule.');
  return issues.length === 0 ? 0 : 1;
}
