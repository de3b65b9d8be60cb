import type { ModuleSummary } from '#content/compiled.ts';
import { getParagraphPath } from '#view/features/reading/paragraph-path.ts';

/** The path behind a question's link, which names a section, a concept, or a paragraph of either. */
export function resolveQuestionLink(to: string, modules: readonly ModuleSummary[]): string {
  const [page = ''] = to.split('#');
  const module = modules.find(({ sections, deeper }) => [...sections, ...deeper].some(({ id }) => id === page))?.id;
  if (to.includes('#')) return getParagraphPath(to, module ?? '');
  return module === undefined ? `/concepts/${to}/` : `/learn/${module}/${to}/`;
}
