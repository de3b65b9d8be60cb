import { parseMarkup, type MarkupNode } from '#content/text/markup.ts';

/** A text of the course without its citations and links, for places that know no markup but code. */
export const stripMarkupExceptCode = (markup: string): string => textOf(parseMarkup(markup));

function textOf(nodes: readonly MarkupNode[]): string {
  const texts = nodes.map((node, index) => {
    if (node.kind === 'citation') return '';
    if ('children' in node) return textOf(node.children);
    if (node.kind === 'code') return `\`${node.text}\``;
    return nodes[index + 1]?.kind === 'citation' ? node.text.trimEnd() : node.text;
  });
  return texts.join('');
}
