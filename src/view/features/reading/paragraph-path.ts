/**
 * The path that opens a paragraph. Its reference is `section#block` in a section, `concept/id#paragraph` on the page of
 * a concept, or `outage/id#lesson`.
 */
export function getParagraphPath(ref: string, module: string): string {
  const [page = '', paragraph = ''] = ref.split('#');
  const [, kind, id] = /^(concept|outage)\/(.+)$/.exec(page) ?? [];
  return kind ? `/${kind}s/${id}/#${paragraph}` : `/learn/${module}/${page}/#${paragraph}`;
}
