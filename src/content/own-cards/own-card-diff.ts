/**
 * Computes a word-level diff between two versions of a card's side, so that the changes can be highlighted in place.
 */
import { diffArrays } from 'diff';
import { isDeepEqual } from '#base/deep-equal.ts';
import { fillClozes, parseClozes } from './clozes.ts';
import { plainTextToMarkdown } from './markdown-escapes.ts';
import type { CardText } from './own-card.ts';

export interface SideVersion {
  readonly text: string;
  readonly markup: CardText['markup'];
}

/** A run of text in which either every word differs from the other version, or none does. */
export interface DiffRun {
  readonly text: string;
  readonly isChanged: boolean;
}

export interface CardSideDiffRuns {
  /** The side as Markdown, with its real clozes filled in. */
  readonly markdownRuns: readonly DiffRun[];
  /**
   * The side's raw source. Only set if the two versions have the same words but different source, as when the
   * formatting, a cloze, a link or an image has changed.
   */
  readonly sourceRuns?: readonly DiffRun[];
}

/** Diffs `side` against `otherSide`, and returns `side` with its added or changed words marked. */
export function diffCardSides(side: SideVersion, otherSide: SideVersion): CardSideDiffRuns {
  const tokens = tokeniseForDiff(toFilledMarkdown(side));
  const otherTokens = tokeniseForDiff(toFilledMarkdown(otherSide));
  const markdownRuns = buildDiffRuns(tokens, otherTokens);
  if (side.text === otherSide.text || !haveSameWords(tokens, otherTokens)) return { markdownRuns };
  return { markdownRuns, sourceRuns: buildDiffRuns(tokeniseSource(side), tokeniseSource(otherSide)) };
}

interface Token {
  readonly text: string;
  /** False for whitespace and for Markdown syntax, which would stop working inside a highlight. */
  readonly isWord: boolean;
}

const TOKEN_PATTERN = new RegExp(
  [
    /(?<block>^ *(?:```|~~~).*|^(?:[ \t>#|:=+-]|\* |\d{1,9}[.)] )+)/, // A fence, or a block's line prefix.
    /\$\$[^$]+\$\$|\$[^\s$][^$\n]*\$(?!\d)|`[^`\n]+`|https?:\/\/[^\s|*<>]+|\\.|&#?\w{1,32};/, // Highlighted as a unit.
    // Inline syntax and whitespace: images, link targets, tags and delimiters.
    /(?<sign>!\[[^\]\n]{0,500}\]\([^)\n]{0,500}\)|\]\([^)\n]{0,500}\)|<\/?[a-z]{1,4}>|[\s*_~`|[\]$])/,
    /(?:[^\P{L}\u3040-\u9fff]|[\p{N}\p{M}]|_(?=[\p{L}\p{N}]))+|\S/u, // Chinese and Japanese split per character.
  ]
    .map(({ source }) => source)
    .join('|'),
  'gmu',
);

/** Returns the side as Markdown, with every cloze filled in. */
function toFilledMarkdown({ text, markup }: SideVersion): string {
  const filledText = fillClozes(parseClozes(text));
  return markup === 'markdown' ? filledText : plainTextToMarkdown(filledText);
}

const tokeniseForDiff = (markdown: string): readonly Token[] =>
  Array.from(markdown.matchAll(TOKEN_PATTERN), ({ 0: text, groups }) => ({
    text,
    isWord: (groups?.['block'] ?? groups?.['sign']) === undefined,
  }));

/** Splits the raw source into words and single other characters, all of which can be highlighted. */
const tokeniseSource = ({ text }: SideVersion): readonly Token[] =>
  Array.from(text.matchAll(/[\p{L}\p{N}]+|[^]/gu), ([token]) => ({ text: token, isWord: true }));

const listWords = (tokens: readonly Token[]): readonly Token[] => tokens.filter(({ isWord }) => isWord);
const listTexts = (tokens: readonly Token[]): string[] => tokens.map(({ text }) => text);

const haveSameWords = (tokens: readonly Token[], otherTokens: readonly Token[]): boolean =>
  isDeepEqual(listTexts(listWords(tokens)), listTexts(listWords(otherTokens)));

/**
 * Joins `tokens` into runs, setting `isChanged` on the words that the diff against `otherTokens` reports as changed.
 * Consecutive changed words are merged into one run, along with the single spaces between them.
 */
function buildDiffRuns(tokens: readonly Token[], otherTokens: readonly Token[]): readonly DiffRun[] {
  const changedWords = findChangedWords(listWords(tokens), listWords(otherTokens));
  const isChanged = (index: number): boolean => changedWords.has(tokens[index] as Token);
  const runs: DiffRun[] = [];
  for (const [index, { text }] of tokens.entries()) {
    const isHighlighted = isChanged(index) || (text === ' ' && isChanged(index - 1) && isChanged(index + 1));
    const runToExtend = runs.at(-1)?.isChanged === isHighlighted ? runs.pop() : undefined;
    runs.push({ text: (runToExtend?.text ?? '') + text, isChanged: isHighlighted });
  }
  return runs;
}

/**
 * At worst, the cost of a diff is the product of the two lengths. Above this limit, every word from the first change to
 * the last counts as changed.
 */
const MAX_COMPARISONS = 1_000_000;

/** Returns the words that aren't in the longest common subsequence of the two lists. */
function findChangedWords(words: readonly Token[], otherWords: readonly Token[]): ReadonlySet<Token> {
  const minLength = Math.min(words.length, otherWords.length);
  let prefixLength = 0;
  let suffixLength = 0;
  // Skip the common prefix and suffix.
  while (prefixLength < minLength && words[prefixLength]?.text === otherWords[prefixLength]?.text) prefixLength++;
  while (
    prefixLength + suffixLength < minLength &&
    words.at(-1 - suffixLength)?.text === otherWords.at(-1 - suffixLength)?.text
  ) {
    suffixLength++;
  }
  const ours = words.slice(prefixLength, words.length - suffixLength);
  const theirs = otherWords.slice(prefixLength, otherWords.length - suffixLength);
  if (ours.length * theirs.length > MAX_COMPARISONS) return new Set(ours);
  // With the added words left out, this has one entry for each word of `ours`.
  const isRemoved = diffArrays(listTexts(ours), listTexts(theirs)).flatMap(({ added, removed, value }) =>
    added ? [] : value.map(() => removed),
  );
  return new Set(ours.filter((_, index) => isRemoved[index]));
}
