/** Finds the words in which a side of a card differs from another version, so that they can be marked where they stand. */
import { fillClozes, parseClozes } from './clozes.ts';
import { plainTextToMarkdown } from './markdown-escapes.ts';
import type { TextRun } from './own-card-sides.ts';
import type { CardText } from './own-card.ts';

export interface SideVersion {
  readonly text: string;
  readonly markup: CardText['markup'];
}

/** In both lists of runs, the gaps are what differs. */
export interface CardSideDiffRuns {
  /** The side in Markdown, with its own gaps filled in. */
  readonly shown: readonly TextRun[];
  /** The side as it is typed. It is only given if no word differs, but formatting, a gap, a link or a picture does. */
  readonly typed?: readonly TextRun[];
}

export function diffCardSides(side: SideVersion, other: SideVersion): CardSideDiffRuns {
  const ours = tokensOf(markdownOf(side));
  const theirs = tokensOf(markdownOf(other));
  const shown = runsOf(ours, theirs);
  if ([...shown, ...runsOf(theirs, ours)].some(({ isCloze }) => isCloze) || side.text === other.text) return { shown };
  return { shown, typed: runsOf(typedTokensOf(side), typedTokensOf(other)) };
}

interface Token {
  readonly text: string;
  /** Everything else gives the text its structure, and would lose its meaning inside a mark. */
  readonly isWord: boolean;
}

const TOKENS = new RegExp(
  [
    /(?<block>^ *(?:```|~~~).*|^(?:[ \t>#|:=+-]|\* |\d{1,9}[.)] )+)/, // A fence, or how a line of a block begins.
    /\$\$[^$]+\$\$|\$[^\s$][^$\n]*\$(?!\d)|`[^`\n]+`|https?:\/\/[^\s|*<>]+|\\.|&#?\w{1,32};/, // These are marked whole.
    /(?<sign>!\[[^\]\n]{0,500}\]\([^)\n]{0,500}\)|\]\([^)\n]{0,500}\)|<\/?[a-z]{1,4}>|[\s*_~`|[\]$])/,
    /(?:[^\P{L}\u3040-\u9fff]|[\p{N}\p{M}]|_(?=[\p{L}\p{N}]))+|\S/u, // Chinese and Japanese go letter by letter.
  ]
    .map(({ source }) => source)
    .join('|'),
  'gmu',
);

function markdownOf({ text, markup }: SideVersion): string {
  const filled = fillClozes(parseClozes(text));
  return markup === 'markdown' ? filled : plainTextToMarkdown(filled);
}

const tokensOf = (markdown: string): readonly Token[] =>
  Array.from(markdown.matchAll(TOKENS), ({ 0: text, groups }) => ({
    text,
    isWord: (groups?.['block'] ?? groups?.['sign']) === undefined,
  }));

const typedTokensOf = ({ text }: SideVersion): readonly Token[] =>
  Array.from(text.matchAll(/[\p{L}\p{N}]+|[^]/gu), ([token]) => ({ text: token, isWord: true }));

/** Changed words that follow each other make one mark, together with the spaces between them. */
function runsOf(tokens: readonly Token[], others: readonly Token[]): readonly TextRun[] {
  const words = tokens.filter(({ isWord }) => isWord);
  const changed = changedAmong(
    words,
    others.filter(({ isWord }) => isWord),
  );
  const isMarked = (at: number): boolean => changed.has(tokens[at] as Token);
  const runs: TextRun[] = [];
  for (const [at, { text }] of tokens.entries()) {
    const isGap = isMarked(at) || (text === ' ' && isMarked(at - 1) && isMarked(at + 1));
    const before = runs.at(-1)?.isCloze === isGap ? runs.pop() : undefined;
    runs.push({ text: (before?.text ?? '') + text, isCloze: isGap });
  }
  return runs;
}

/** Comparing takes the product of both lengths. Beyond this, all words from the first change to the last count as changed. */
const MOST_COMPARISONS = 1_000_000;

/** The words that are not in a longest common subsequence of both lists. */
function changedAmong(words: readonly Token[], others: readonly Token[]): ReadonlySet<Token> {
  const shorter = Math.min(words.length, others.length);
  let start = 0;
  let end = 0;
  while (start < shorter && words[start]?.text === others[start]?.text) start++;
  while (start + end < shorter && words.at(-1 - end)?.text === others.at(-1 - end)?.text) end++;
  const ours = words.slice(start, words.length - end);
  const theirs = others.slice(start, others.length - end);
  const changed = new Set(ours);
  if (ours.length * theirs.length > MOST_COMPARISONS) return changed;
  const width = theirs.length + 1;
  const lengths = new Uint16Array((ours.length + 1) * width);
  const commonFrom = (our: number, their: number): number => lengths[our * width + their] ?? 0;
  const isSame = (our: number, their: number): boolean => ours[our]?.text === theirs[their]?.text;
  for (let our = ours.length - 1; our >= 0; our--) {
    for (let their = theirs.length - 1; their >= 0; their--) {
      lengths[our * width + their] = isSame(our, their)
        ? commonFrom(our + 1, their + 1) + 1
        : Math.max(commonFrom(our + 1, their), commonFrom(our, their + 1));
    }
  }
  for (let our = 0, their = 0; our < ours.length && their < theirs.length;) {
    if (isSame(our, their)) {
      changed.delete(ours[our++] as Token);
      their++;
    } else if (commonFrom(our + 1, their) >= commonFrom(our, their + 1)) our++;
    else their++;
  }
  return changed;
}
