import type { ModuleSummary } from '#content/compiled.ts';
import { getParagraphPath } from '#view/features/reading/paragraph-path.ts';

/**
 * Returns the path for a question's link, whose target is a section, a concept, or a paragraph in either
 * (`page#paragraph`).
 */
export function resolveQuestionLink(target: string, modules: readonly ModuleSummary[]): string {
  const [pageId = ''] = target.split('#');
  // `deeper` lists a module's optional sections. If no module has the page, it's a concept.
  const moduleId = modules.find(({ sections, deeper }) => [...sections, ...deeper].some(({ id }) => id === pageId))?.id;
  if (target.includes('#')) return getParagraphPath(target, moduleId ?? '');
  return moduleId === undefined ? `/concepts/${target}/` : `/learn/${moduleId}/${target}/`;
}
