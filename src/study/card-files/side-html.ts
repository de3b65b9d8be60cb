/** Writes a side of an own card as HTML for Anki. */
import { type CardElement, type CardNode, parseCardMarkdown } from '#content/own-cards/markdown-nodes.ts';
import type { TextRun, SideSegment } from '#content/own-cards/own-card-sides.ts';

/** The name of the file that holds an image, by the image's id. */
export type ImageFileNames = ReadonlyMap<string, string>;

export const escapeCardHtml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;');

export function renderSideHtml(stretches: readonly SideSegment[], isShown: boolean, fileNames: ImageFileNames): string {
  const runHtml = ({ text, isCloze }: TextRun): string => {
    if (!isCloze) return escapeCardHtml(text);
    return isShown ? `<b>${escapeCardHtml(text)}</b>` : `[${escapeCardHtml(text.trim()) || '…'}]`;
  };
  const nodeHtml = (node: CardNode): string => {
    if (node.kind === 'words') return runHtml(node);
    if (node.kind === 'image') {
      return `<img src="${fileNames.get(node.id) ?? node.id}" alt="${escapeCardHtml(node.description)}">`;
    }
    if (node.kind === 'formula') {
      const tex = node.runs.map((run) => runHtml({ ...run, isCloze: run.isCloze && !isShown })).join('');
      // On one line, a comment would hide the rest of the formula. One with a brace may hold the end of a gap.
      const line = tex.replaceAll(/(\\[^])|%[^\n{}%]*(?=\n)/g, '$1').replaceAll('\n', ' ');
      return node.isBlock ? `\\[${line}\\]` : `\\(${line}\\)`;
    }
    const { tag, children } = node;
    if (tag === 'br' || tag === 'hr') return `<${tag}>`;
    const within = children.map(nodeHtml).join('');
    if (tag === 'span') return within;
    const name = tag === 'heading' ? 'h3' : tag;
    return `<${name}${attributeOf(node)}>${within}</${name}>`;
  };
  return stretches
    .map(({ kind, runs }) => {
      if (kind === 'markdown') return parseCardMarkdown(runs, isShown).map(nodeHtml).join('');
      const html = runs.map(runHtml).join('');
      return { text: html, code: `<code>${html}</code>`, block: `<pre><code>${html}</code></pre>` }[kind];
    })
    .join('');
}

function attributeOf({ href, start = 1, marker }: CardElement): string {
  if (href) return ` href="${escapeCardHtml(href)}"`;
  if (marker) return ` style="list-style-type:'${marker} '"`;
  return start === 1 ? '' : ` start="${start}"`;
}
