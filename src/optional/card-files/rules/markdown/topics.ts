/** Turns the headings above a card into its tag. */
import type { MarkdownBlock } from './block.ts';

const MAX_TAG_CHARACTERS = 60;

/** Joins a heading's words with hyphens: "Raft: leader election" becomes "Raft-leader-election". */
export const headingToTag = ({ words }: MarkdownBlock): string =>
  (words.slice(0, MAX_TAG_CHARACTERS).match(/[\p{L}\p{M}\p{N}+#.]+(?:::[\p{L}\p{M}\p{N}]+)*/gu) ?? []).join('-');

/**
 * Maps each block to the headings that it's under, outermost first. A heading that fails `isTopic` still ends the
 * previous section, but isn't listed.
 */
export function mapAncestorHeadings(
  blocks: readonly MarkdownBlock[],
  isTopic: (heading: MarkdownBlock) => boolean = () => true,
): ReadonlyMap<MarkdownBlock, readonly MarkdownBlock[]> {
  const ancestorsByBlock = new Map<MarkdownBlock, readonly MarkdownBlock[]>();
  let ancestors: readonly MarkdownBlock[] = [];
  for (const block of blocks) {
    if (block.level > 0) ancestors = ancestors.filter(({ level }) => level < block.level);
    ancestorsByBlock.set(block, ancestors);
    if (block.level > 0 && isTopic(block)) ancestors = [...ancestors, block];
  }
  return ancestorsByBlock;
}

/** Builds a nested tag, such as "Raft::Leader-election". */
export const headingPathToTag = (headings: readonly MarkdownBlock[] = []): string =>
  headings.map(headingToTag).filter(Boolean).join('::');

/**
 * Matches numbering such as "Card-3-" or "Question-2-of-10" at the start of a heading that `headingToTag` has
 * converted.
 */
const CARD_NUMBER_PATTERN =
  /^(?:(?:flash-?)?card|question|item|exercise|problem|no|nr|(?:kartei)?karte|frage|carte|tarjeta|pregunta)\.?-?#?\d+(?:\.\d+)*\.?(?:-of-\d+|-\d+$)?(?:-|$)/i;

/**
 * Removes card numbering from a tag, as in "Card 3" or "Card 3: Leases". A bare "3" or "Q3" at the end is removed too,
 * unless several cards share the tag (`isShared`), because it could then be a chapter or a quarter.
 */
export const stripCardNumbers = (tag: string, isShared: boolean): string =>
  (isShared ? tag : tag.replace(/(?:^|::)(?:Q-?|#)?\d{1,3}\.?$/i, ''))
    .split('::')
    .map((heading) => heading.replace(CARD_NUMBER_PATTERN, ''))
    .filter(Boolean)
    .join('::');
