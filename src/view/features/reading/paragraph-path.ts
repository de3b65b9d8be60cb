/**
 * Returns the path that opens a paragraph. `ref` is `section#block` for a section, `concept/id#paragraph` for a concept
 * page, or `outage/id#lesson` for an outage.
 */
export function getParagraphPath(ref: string, moduleId: string): string {
  const [page = '', paragraphId = ''] = ref.split('#');
  const [, kind, id] = /^(concept|outage)\/(.+)$/.exec(page) ?? [];
  return kind ? `/${kind}s/${id}/#${paragraphId}` : `/learn/${moduleId}/${page}/#${paragraphId}`;
}
