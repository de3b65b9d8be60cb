/**
 * Returns the path that opens a paragraph. `ref` is `section#block` for a section, `concept/id#paragraph` for a concept
 * page, or `outage/id#lesson` for an outage.
 */
export function getParagraphPath(ref: string, module: string): string {
  const [page = '', paragraph = ''] = ref.split('#');
  const [, kind, id] = /^(concept|outage)\/(.+)$/.exec(page) ?? [];
  return kind ? `/${kind}s/${id}/#${paragraph}` : `/learn/${module}/${page}/#${paragraph}`;
}
