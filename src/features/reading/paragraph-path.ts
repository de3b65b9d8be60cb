/**
 * The path that opens a paragraph. Its reference is `section#block` in a section, or `concept/id#paragraph` on the page
 * of a concept.
 */
export function pathOfParagraph(ref: string, module: string): string {
  const [page = '', paragraph = ''] = ref.split('#');
  const concept = /^concept\/(.+)$/.exec(page)?.[1];
  return concept === undefined ? `/learn/${module}/${page}/#${paragraph}` : `/concepts/${concept}/#${paragraph}`;
}
