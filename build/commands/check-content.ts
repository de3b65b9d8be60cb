// Checks the course like `npm run content:check`, but caches the compiled result for the build and the tests.
import { printCheckResult } from '#authoring/commands/print-check.ts';
import { loadCompiledContent } from '#build/content/compiled-content.ts';

process.exitCode = printCheckResult(loadCompiledContent(process.cwd()));
