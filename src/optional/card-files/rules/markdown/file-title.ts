import type { RawCard } from './block.ts';
import type { MarkdownFile } from './markdown-file.ts';

/**
 * Returns the deck name or title from the file's front matter. Falls back on the opening heading, if it's the only
 * level-1 heading and isn't part of a card, and then on ''.
 */
export function findFileTitle({ frontMatter, blocks }: MarkdownFile, rawCards: readonly RawCard[]): string {
  const declaredTitle = ['cards-deck', 'deck', 'title', 'name']
    .map((key) => getFrontMatterValue(frontMatter, key))
    .find(Boolean);
  if (declaredTitle) return declaredTitle;
  const [firstBlock] = blocks;
  if (firstBlock?.level !== 1 || blocks.some((block) => block !== firstBlock && block.level === 1)) return '';
  return rawCards.some((rawCard) => rawCard.blocks.includes(firstBlock))
    ? ''
    : stripMarkup(firstBlock.words.slice(0, 300));
}

/**
 * Returns the string on the same line as `key`, without quotes or a trailing comment. Any other kind of value gives ''.
 */
function getFrontMatterValue(frontMatter: string, key: string): string {
  const value = new RegExp(`^${key} ?[:=](.{0,300})`, 'im').exec(frontMatter)?.[1]?.trim() ?? '';
  return /^(["'])(.*)\1/.exec(value)?.[2] ?? value.replace(/^[[{|>#].*| #.*/, '');
}

/** Removes images and hashtags, and reduces links, emphasis and inline code to their text. */
const stripMarkup = (heading: string): string =>
  heading
    .replaceAll(/!\[[^\]]*\]\([^)]*\)|\s#\p{L}\S*/gu, '')
    .replaceAll(/\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replaceAll(/(\*{1,3}|__|`)(.+?)\1/g, '$2');
