/** Renders one side of a learner's own card as HTML for Anki. */
import { type CardElement, type CardNode, parseCardMarkdown } from '#content/own-cards/markdown-nodes.ts';
import type { TextRun, SideSegment } from '#content/own-cards/own-card-sides.ts';

/** Maps an image's ID to its file name. */
export type ImageFileNames = ReadonlyMap<string, string>;

export const escapeCardHtml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;');

/** With `isRevealed`, clozes show their text in bold. Otherwise, they're shown as a placeholder in square brackets. */
export function renderSideHtml(
  segments: readonly SideSegment[],
  isRevealed: boolean,
  fileNames: ImageFileNames,
): string {
  const renderRun = ({ text, isCloze }: TextRun): string => {
    if (!isCloze) return escapeCardHtml(text);
    return isRevealed ? `<b>${escapeCardHtml(text)}</b>` : `[${escapeCardHtml(text.trim()) || '…'}]`;
  };
  const renderNode = (node: CardNode): string => {
    if (node.kind === 'words') return renderRun(node);
    if (node.kind === 'image') {
      return `<img src="${fileNames.get(node.id) ?? node.id}" alt="${escapeCardHtml(node.description)}">`;
    }
    if (node.kind === 'formula') {
      const tex = node.runs.map((run) => renderRun({ ...run, isCloze: run.isCloze && !isRevealed })).join('');
      // On a single line, a TeX comment would hide the rest of the formula, so comments are removed. One that contains
      // a brace is kept, because it may hold the end of a cloze.
      const singleLineTex = tex.replaceAll(/(\\[^])|%[^\n{}%]*(?=\n)/g, '$1').replaceAll('\n', ' ');
      return node.isBlock ? `\\[${singleLineTex}\\]` : `\\(${singleLineTex}\\)`;
    }
    const { tag, children } = node;
    if (tag === 'br' || tag === 'hr') return `<${tag}>`;
    const innerHtml = children.map(renderNode).join('');
    if (tag === 'span') return innerHtml;
    const tagName = tag === 'heading' ? 'h3' : tag;
    return `<${tagName}${renderAttribute(node)}>${innerHtml}</${tagName}>`;
  };
  return segments
    .map(({ kind, runs }) => {
      if (kind === 'markdown') return parseCardMarkdown(runs, isRevealed).map(renderNode).join('');
      const html = runs.map(renderRun).join('');
      return { text: html, code: `<code>${html}</code>`, block: `<pre><code>${html}</code></pre>` }[kind];
    })
    .join('');
}

/** Returns a link's `href`, a custom list marker or a list's `start`, with a leading space, or '' if none applies. */
function renderAttribute({ href, start = 1, marker }: CardElement): string {
  if (href) return ` href="${escapeCardHtml(href)}"`;
  if (marker) return ` style="list-style-type:'${marker} '"`;
  return start === 1 ? '' : ` start="${start}"`;
}
