import { formatIssueReport, decideBuildVerdict, type BuildPurpose } from '#authoring/verdict.ts';
import { AuthorError } from '#authoring/author-error.ts';
import { loadCompiledContent, type CompiledContent } from './compiled-content.ts';

export interface ContentForBuild extends CompiledContent {
  /** The warnings to print, or `null` if there are none. */
  readonly report: string | null;
}

/**
 * Maps Vite modes to build purposes (`npm start` uses the `start` mode). A build in any other mode could be published.
 */
const PURPOSE_BY_MODE: Readonly<Record<string, BuildPurpose>> = { draft: 'draft', start: 'serve' };

/** Throws an `AuthorError` if the course couldn't be compiled, or has issues that stop a build in this Vite mode. */
export function loadContentForBuild(root: string, mode: string): ContentForBuild {
  const content = loadCompiledContent(root);
  const { mustStop, report } = decideBuildVerdict(content, PURPOSE_BY_MODE[mode] ?? 'publish');
  if (mustStop || content.files.length === 0) {
    throw new AuthorError(mustStop && report ? report : formatIssueReport(content.issues));
  }
  return { ...content, report };
}
