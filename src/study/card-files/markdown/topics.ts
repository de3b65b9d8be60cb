/** The headings above a card become its tag. */
import type { Block } from './block.ts';

const LONGEST_TAG = 60;

export const tagOfHeading = ({ words }: Block): string =>
  (words.slice(0, LONGEST_TAG).match(/[\p{L}\p{M}\p{N}+#.]+(?:::[\p{L}\p{M}\p{N}]+)*/gu) ?? []).join('-');

/** For each block, the headings that it stands under, beginning with the outermost. */
export function headingsAbove(
  blocks: readonly Block[],
  isTopic: (heading: Block) => boolean = () => true,
): ReadonlyMap<Block, readonly Block[]> {
  const found = new Map<Block, readonly Block[]>();
  let open: readonly Block[] = [];
  for (const block of blocks) {
    if (block.level > 0) open = open.filter(({ level }) => level < block.level);
    found.set(block, open);
    if (block.level > 0 && isTopic(block)) open = [...open, block];
  }
  return found;
}

export const tagOfHeadings = (headings: readonly Block[] = []): string =>
  headings.map(tagOfHeading).filter(Boolean).join('::');

const CARD_NUMBER =
  /^(?:(?:flash-?)?card|question|item|exercise|problem|no|nr|(?:kartei)?karte|frage|carte|tarjeta|pregunta)\.?-?#?\d+(?:\.\d+)*\.?(?:-of-\d+|-\d+$)?(?:-|$)/i;

/**
 * Removes what only numbers a card, as in "Card 3" or "Card 3: Leases". A bare "3" or "Q3" may also be a chapter or a
 * quarter, so it stays if several cards share the tag.
 */
export const withoutCardNumbers = (tag: string, isShared: boolean): string =>
  (isShared ? tag : tag.replace(/(?:^|::)(?:Q-?|#)?\d{1,3}\.?$/i, ''))
    .split('::')
    .map((heading) => heading.replace(CARD_NUMBER, ''))
    .filter(Boolean)
    .join('::');
