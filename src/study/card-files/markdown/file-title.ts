import type { RawCard } from './block.ts';
import type { MarkdownFile } from './markdown-file.ts';

/**
 * Returns the deck name or title from the file's front matter. Falls back on its opening heading, if all the cards are
 * under that heading, and then on an empty string.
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

/** Only finds a string that's on the same line as its key. */
function getFrontMatterValue(frontMatter: string, key: string): string {
  const value = new RegExp(`^${key} ?[:=](.{0,300})`, 'im').exec(frontMatter)?.[1]?.trim() ?? '';
  return /^(["'])(.*)\1/.exec(value)?.[2] ?? value.replace(/^[[{|>#].*| #.*/, '');
}

const stripMarkup = (heading: string): string =>
  heading
    .replaceAll(/!\[[^\]]*\]\([^)]*\)|\s#\p{L}\S*/gu, '')
    .replaceAll(/\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replaceAll(/(\*{1,3}|__|`)(.+?)\1/g, '$2');
