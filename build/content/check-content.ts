import { printCheckResult } from '#authoring/commands/print-check.ts';
import { loadCompiledContent } from './compiled-content.ts';

/** Checks the course like `npm run content:check`, but caches the compiled result for the build and the tests. */
export const main = (root: string): number => printCheckResult(loadCompiledContent(root));
