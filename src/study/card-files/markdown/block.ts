/** The blocks of a Markdown file, and the cards that a style finds in them. */

/** A leaf of the file's tree. Each line of a paragraph or table is a block, because cards begin and end between lines. */
export interface MarkdownBlock {
  readonly kind: 'text' | 'heading' | 'code' | 'rule' | 'head' | 'row';
  /** The number of its first line, counted from 1. */
  readonly number: number;
  /** Its lines as they were typed, without comments. */
  readonly source: string;
  /** What it says, without the signs of headings, list items and quotations. Empty for code. */
  readonly words: string;
  /** The words with their code and formulas blanked out, so that no sign in them is taken for one of a card. */
  readonly maskedText: string;
  /** From 1 to 6 for a heading, and otherwise 0. */
  readonly level: number;
  /** How many list items it lies in. */
  readonly depth: number;
  /** The bullet or number of the item that it begins, or empty. */
  readonly marker: string;
  readonly isQuoted: boolean;
  readonly emptyLinesAbove: number;
  /** For the head or a row of a table. */
  readonly cells: readonly string[];
}

/** A card as its file has it, before its pictures are found. */
export interface RawCard {
  /** All blocks that it is made of, with its labels. */
  readonly blocks: readonly MarkdownBlock[];
  /** The names of its fields. */
  readonly labels?: readonly string[];
  readonly question: string;
  /** What an earlier release took for the question, if that was something else. */
  readonly formerQuestion?: string;
  /** The question that its identity comes from, if it must keep the key that an earlier release gave it. */
  readonly keyQuestion?: string;
  readonly answer: string;
  /** What an earlier release took for the answer, if that had a label or ran on into the next cards. */
  readonly formerAnswer?: string;
  /** Those of its lines that could be either a question or part of an answer. */
  readonly doubtfulLines?: readonly MarkdownBlock[];
  readonly isReversed?: boolean;
  /** Whether its row has more cells than the head of its table, so that the last ones were joined. */
  readonly isJoined?: boolean;
  readonly tags?: readonly string[];
  /** The headings above it, in a style where they tell two cards called "Example" apart. They are then its tag too. */
  readonly topic?: string;
}

export const isHorizontalRule = ({ kind, maskedText }: MarkdownBlock): boolean =>
  kind === 'rule' || maskedText === '+++';
export const hasBlankLineAbove = ({ emptyLinesAbove }: MarkdownBlock): boolean => emptyLinesAbove > 0;

export const isTagLine = ({ maskedText }: MarkdownBlock): boolean =>
  maskedText !== '' && maskedText.split(/\s+/).every((word) => /^#[^\s#]/.test(word));

/** The parts of a file, each of which begins with a block that `starts` it. What comes before the first is left out. */
export function splitBlocksAt(
  blocks: readonly MarkdownBlock[],
  starts: (block: MarkdownBlock, index: number) => boolean,
): readonly (readonly [MarkdownBlock, ...MarkdownBlock[]])[] {
  const parts: [MarkdownBlock, ...MarkdownBlock[]][] = [];
  for (const [index, block] of blocks.entries()) {
    if (starts(block, index)) parts.push([block]);
    else parts.at(-1)?.push(block);
  }
  return parts;
}

/** The blocks before the first one that `ends` them. */
export function takeBlocksUntil(
  blocks: readonly MarkdownBlock[],
  ends: (block: MarkdownBlock, index: number) => boolean,
): readonly MarkdownBlock[] {
  const end = blocks.findIndex(ends);
  return end < 0 ? blocks : blocks.slice(0, end);
}
