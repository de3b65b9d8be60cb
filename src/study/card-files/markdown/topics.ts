/** The headings above a card become its tag. */
import type { MarkdownBlock } from './block.ts';

const LONGEST_TAG = 60;

export const headingToTag = ({ words }: MarkdownBlock): string =>
  (words.slice(0, LONGEST_TAG).match(/[\p{L}\p{M}\p{N}+#.]+(?:::[\p{L}\p{M}\p{N}]+)*/gu) ?? []).join('-');

/** For each block, the headings that it stands under, beginning with the outermost. */
export function mapAncestorHeadings(
  blocks: readonly MarkdownBlock[],
  isTopic: (heading: MarkdownBlock) => boolean = () => true,
): ReadonlyMap<MarkdownBlock, readonly MarkdownBlock[]> {
  const found = new Map<MarkdownBlock, readonly MarkdownBlock[]>();
  let open: readonly MarkdownBlock[] = [];
  for (const block of blocks) {
    if (block.level > 0) open = open.filter(({ level }) => level < block.level);
    found.set(block, open);
    if (block.level > 0 && isTopic(block)) open = [...open, block];
  }
  return found;
}

export const headingPathToTag = (headings: readonly MarkdownBlock[] = []): string =>
  headings.map(headingToTag).filter(Boolean).join('::');

const CARD_NUMBER =
  /^(?:(?:flash-?)?card|question|item|exercise|problem|no|nr|(?:kartei)?karte|frage|carte|tarjeta|pregunta)\.?-?#?\d+(?:\.\d+)*\.?(?:-of-\d+|-\d+$)?(?:-|$)/i;

/**
 * Removes what only numbers a card, as in "Card 3" or "Card 3: Leases". A bare "3" or "Q3" may also be a chapter or a
 * quarter, so it stays if several cards share the tag.
 */
export const stripCardNumbers = (tag: string, isShared: boolean): string =>
  (isShared ? tag : tag.replace(/(?:^|::)(?:Q-?|#)?\d{1,3}\.?$/i, ''))
    .split('::')
    .map((heading) => heading.replace(CARD_NUMBER, ''))
    .filter(Boolean)
    .join('::');
