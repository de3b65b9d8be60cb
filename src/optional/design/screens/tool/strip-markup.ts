import { parseMarkup, type MarkupNode } from '#content/text/markup.ts';

/** Converts the course's markup to plain text, without citations or links. Only the backticks around code remain. */
export const stripMarkupExceptCode = (markup: string): string => flattenNodes(parseMarkup(markup));

function flattenNodes(nodes: readonly MarkupNode[]): string {
  const texts = nodes.map((node, index) => {
    if (node.kind === 'citation') return '';
    if ('children' in node) return flattenNodes(node.children);
    if (node.kind === 'code') return `\`${node.text}\``;
    // Drop the space before a citation along with the citation.
    return nodes[index + 1]?.kind === 'citation' ? node.text.trimEnd() : node.text;
  });
  return texts.join('');
}
