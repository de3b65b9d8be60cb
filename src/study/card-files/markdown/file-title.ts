import type { RawCard } from './block.ts';
import type { MarkdownFile } from './markdown-file.ts';

/** The deck or title in a file's front matter, or else its opening heading, if all cards are below that. May be empty. */
export function findFileTitle({ frontMatter, blocks }: MarkdownFile, drafts: readonly RawCard[]): string {
  const declared = ['cards-deck', 'deck', 'title', 'name'].map((key) => valueIn(frontMatter, key)).find(Boolean);
  if (declared) return declared;
  const [first] = blocks;
  if (first?.level !== 1 || blocks.some((block) => block !== first && block.level === 1)) return '';
  return drafts.some((draft) => draft.blocks.includes(first)) ? '' : withoutMarkup(first.words.slice(0, 300));
}

/** Only finds a string that's on the same line as its key. */
function valueIn(frontMatter: string, key: string): string {
  const value = new RegExp(`^${key} ?[:=](.{0,300})`, 'im').exec(frontMatter)?.[1]?.trim() ?? '';
  return /^(["'])(.*)\1/.exec(value)?.[2] ?? value.replace(/^[[{|>#].*| #.*/, '');
}

const withoutMarkup = (heading: string): string =>
  heading
    .replaceAll(/!\[[^\]]*\]\([^)]*\)|\s#\p{L}\S*/gu, '')
    .replaceAll(/\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replaceAll(/(\*{1,3}|__|`)(.+?)\1/g, '$2');
