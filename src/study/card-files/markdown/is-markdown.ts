/** Tells Markdown from the rows of a table, which is not plain from the name of a file and even less for pasted text. */
import { findFencedCards } from '../fenced-cards.ts';
import { readHeaders } from '../file-headers.ts';
import { fractionWhere, containsCloze } from '../source-rows.ts';
import type { MarkdownBlock, RawCard } from './block.ts';
import { isObsidianDivider, hasDeckTag } from './obsidian-cards.ts';
import { openMarkdownFile } from './markdown-file.ts';
import { isPlainQuiz } from './plain-cards.ts';
import { isMarkdownQuestion } from './question-lines.ts';
import { cardFindersByStyle } from './card-styles.ts';

export interface TextFile {
  /** Empty for pasted text. */
  readonly name: string;
  readonly text: string;
}

const SAMPLE_CHARACTERS = 50_000;

export const hasMarkdownExtension = (name: string): boolean => /\.(?:md|markdown|mdx)$/i.test(name);

/** Whether a text is Markdown and not rows. A single table in Markdown is rows, and so is a block of them from a chat. */
export function isMarkdown(file: TextFile): boolean {
  const fenced = findFencedCards(file.text);
  return kindOf(fenced ? { name: '', text: fenced.text } : file) !== 'rows';
}

/** Whether only its layout tells a text from rows, which is why releases up to 1.4.0 read it as a table. */
export const isOnlyPlainQuiz = (file: TextFile): boolean =>
  !hasMarkdownExtension(file.name) && kindOf(file) === 'plainQuiz';

function kindOf({ name, text }: TextFile): 'rows' | 'markdown' | 'plainQuiz' {
  const { blocks, parseNextChunk } = openMarkdownFile(text.slice(0, SAMPLE_CHARACTERS));
  while (parseNextChunk() < 1);
  const isAnki = readHeaders(blocks.slice(0, 20).map(({ source }) => source)).isAnki;
  if (isAnki || blocks.every(({ kind }) => kind === 'code')) return 'rows';
  const headings = blocks.filter(({ level }) => level > 0);
  if (headings.length < 2 && fractionWhere(blocks, ({ source }) => source.startsWith('|')) > 0.6) return 'rows';
  if (hasMarkdownExtension(name)) return 'markdown';
  if (/\.[ct]sv$/i.test(name) || fractionWhere(blocks, ({ maskedText }) => /\S\t/.test(maskedText)) > 0.3)
    return 'rows';
  if (blocks.some(isSignOfMarkdown) || hasCards(blocks)) return 'markdown';
  return isPlainQuiz(cardFindersByStyle.lines(blocks, ''), blocks) ? 'plainQuiz' : 'rows';
}

function isSignOfMarkdown(block: MarkdownBlock): boolean {
  const { level, words, maskedText } = block;
  // Some programs put a row of dashes below the names of their columns.
  const isHeading =
    level > 0 && (isMarkdownQuestion(words) || (level > 1 && (block.number > 1 || !/[,;|]/.test(words))));
  return isHeading || isObsidianDivider(block) || hasDeckTag(block) || /^<details\b/i.test(maskedText);
}

function hasCards(blocks: readonly MarkdownBlock[]): boolean {
  const answered = (style: keyof typeof cardFindersByStyle) =>
    cardFindersByStyle[style](blocks, '').filter(({ answer }) => answer !== '');
  if ((['labels', 'slides', 'tagged'] as const).some((style) => answered(style).length > 0)) return true;
  // Rows of a table have sentences with gaps too, and tags with colons after their commas.
  const marked = cardFindersByStyle
    .obsidian(blocks, '')
    .filter(({ question, blocks: own }) =>
      containsCloze(question)
        ? !own.some(({ maskedText }) => containsCloze(maskedText))
        : !/\S[,;|]\S|"/.test(question),
    );
  const asked = answered('lines').filter(
    ({ question }) => isMarkdownQuestion(question) && !/\S[,;|]\S|^"/.test(question),
  );
  const inCards = asked.reduce((sum, { blocks: own }) => sum + own.length, 0);
  return (
    marked.length > blocks.filter(({ level }) => level === 0).length / 2 ||
    (asked.length > 1 && inCards > blocks.length / 2 && !asked.some(isRows))
  );
}

/** Whether the lines below a question are rather the next rows of a sheet. */
const isRows = ({ blocks }: RawCard): boolean => blocks.some(({ maskedText }) => /\?[,;|\t]\S/.test(maskedText));
