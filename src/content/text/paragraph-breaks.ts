import { parseMarkup, type MarkupNode } from './markup.ts';

/** Parses `text` into paragraphs. A blank line starts a new one, unless it's inside emphasis, a link or code. */
export function parseParagraphs(text: string): readonly (readonly MarkupNode[])[] {
  const paragraphs: MarkupNode[][] = [[]];
  for (const node of parseMarkup(text.trim())) {
    // Only a text node is split. Any other node is added whole to the current paragraph.
    const [firstPart = node, ...laterParts] =
      node.kind === 'text' ? node.text.split(/\n\s*\n/).map((part) => ({ ...node, text: part })) : [];
    paragraphs.at(-1)?.push(firstPart);
    paragraphs.push(...laterParts.map((part) => [part]));
  }
  return paragraphs;
}
