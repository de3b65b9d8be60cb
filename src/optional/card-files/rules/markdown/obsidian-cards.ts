/**
 * Finds cards written for Obsidian's Spaced Repetition plug-in: `::`, `:::`, a line with `?` or `??`, and `==clozes==`.
 */
import { escapeClozeBreaks, insertClozeBreaks } from '#optional/card-files/rules/html/cloze-escapes.ts';
import { containsCloze } from '#optional/card-files/rules/table/source-rows.ts';
import { type MarkdownBlock, type RawCard, hasBlankLineAbove, isHorizontalRule, isTagLine } from './block.ts';
import { buildSideText, blocksToMarkdown } from './side-text.ts';
import { isPropertyLine } from './tagged-cards.ts';
import { isHighlight } from './word-boundaries.ts';

/** A line with `?` separates a question from its answer. `??` does the same for a reversed card. */
export const isObsidianDivider = ({ maskedText }: MarkdownBlock): boolean => maskedText === '?' || maskedText === '??';

/** Matches `==text==`, optionally followed by `^[hint]` and by a footnote number such as `[^1]`. */
const HIGHLIGHT_PATTERN = /==([^\s=](?:(?:[^=]|=[^=])*?[^\s=])?)==(?:\^\[([^[\]]*)\])?(?:\[\^(\d{1,3})\])?/g;
/** Matches `#flashcards` or `#flashcards/deck/subdeck`, and captures the deck's path. */
const DECK_TAG_PATTERN = /(?:^|\s)#flashcards?(?:\/([^\s#]+))?(?=\s|$)/gi;

export const hasDeckTag = ({ maskedText }: MarkdownBlock): boolean => maskedText.search(DECK_TAG_PATTERN) >= 0;

/** Consecutive blocks that are parsed together: usually a paragraph. */
type Passage = readonly MarkdownBlock[];

/**
 * Splits the blocks at blank lines, rules, tag lines and headings. A blank line or heading next to a `?` divider stays
 * in its passage. In a file that ends its cards with `+++`, an answer runs on until that marker.
 */
export function splitIntoPassages(blocks: readonly MarkdownBlock[]): readonly Passage[] {
  const hasEndMarkers = blocks.some(({ maskedText }) => maskedText === '+++');
  const passages: MarkdownBlock[][] = [[]];
  let isInAnswer = false;
  for (const [index, block] of blocks.entries()) {
    const [isAfterDivider, isBeforeDivider] = [blocks[index - 1], blocks[index + 1]].map(
      (neighbour) => neighbour && isObsidianDivider(neighbour),
    );
    const continuesToEndMarker: boolean = hasEndMarkers && isInAnswer;
    const isSectionHeading = block.level > 0 && !isAfterDivider && !isBeforeDivider;
    const isSeparator: boolean = continuesToEndMarker
      ? block.maskedText === '+++'
      : isHorizontalRule(block) || isTagLine(block) || isSectionHeading;
    const startsPassage: boolean =
      !continuesToEndMarker && hasBlankLineAbove(block) && !isAfterDivider && !isObsidianDivider(block);
    if (isSeparator || startsPassage) passages.push([]);
    if (!isSeparator) passages.at(-1)?.push(block);
    isInAnswer = isObsidianDivider(block) || (isInAnswer && !isSeparator && !startsPassage);
  }
  return passages.filter(({ length }) => length > 0);
}

export function findObsidianCards(blocks: readonly MarkdownBlock[]): readonly RawCard[] {
  // A deck tag applies to the cards below it. The first one also applies to the cards above it.
  const remainingDeckTags = blocks.filter(hasDeckTag).reverse();
  let deckTag = remainingDeckTags.at(-1);
  return parsePassages(splitIntoPassages(blocks)).map((rawCard) => {
    // Advance to the last deck tag at or above this card. The list is reversed, so `pop` takes the tags in file order.
    while ((remainingDeckTags.at(-1)?.lineNumber ?? Infinity) <= (rawCard.blocks[0]?.lineNumber ?? 0)) {
      deckTag = remainingDeckTags.pop();
    }
    const deckPaths = Array.from(
      deckTag?.maskedText.slice(0, 1000).matchAll(DECK_TAG_PATTERN) ?? [],
      ([, path = '']) => path,
    );
    const tags = deckPaths.filter(Boolean).map((path) => path.replaceAll('/', '::'));
    return { ...rawCard, question: rawCard.question.replaceAll(DECK_TAG_PATTERN, '').trim(), tags };
  });
}

/**
 * Parses each passage into cards. A table needs a blank line above it, which splits the passage. So if a card with a
 * `?` divider starts with a table or is followed by one, we rejoin the neighbouring passage, unless that has cards of
 * its own.
 */
function parsePassages(passages: readonly Passage[]): readonly RawCard[] {
  const cardsByPassage = passages.map(parsePassage);
  const isTableAfterBlankLine = (index: number): boolean => {
    const blockAbove = passages[index - 1]?.at(-1);
    const firstBlock = passages[index]?.[0];
    // Exactly one line separates the two blocks if their line numbers differ by 2.
    return firstBlock?.maskedText.startsWith('|') === true && blockAbove?.lineNumber === firstBlock.lineNumber - 2;
  };
  const getUnusedPassage = (index: number): Passage =>
    cardsByPassage[index]?.length === 0 ? (passages[index] ?? []) : [];
  return passages.flatMap((passage, index) => {
    const [rawCard] = cardsByPassage[index] ?? [];
    if (rawCard === undefined || !passage.some(isObsidianDivider)) return cardsByPassage[index] ?? [];
    const above = isTableAfterBlankLine(index) ? getUnusedPassage(index - 1) : [];
    const below = isTableAfterBlankLine(index + 1) ? getUnusedPassage(index + 1) : [];
    return {
      ...rawCard,
      blocks: [...above, ...passage, ...below],
      question: [blocksToMarkdown(above), rawCard.question].filter(Boolean).join('\n\n'),
      answer: [rawCard.answer, blocksToMarkdown(below)].filter(Boolean).join('\n\n'),
    };
  });
}

/**
 * A passage with a divider is one card. Otherwise, each `::` line is a card, and the other lines form one cloze card if
 * they contain highlights or clozes.
 */
function parsePassage(passage: Passage): readonly RawCard[] {
  const dividerIndex = passage.findIndex(isObsidianDivider);
  const divider = passage[dividerIndex];
  if (divider) {
    // Without a blank line between two cards, there's no way to tell where the first answer ends.
    if (passage.findLastIndex(isObsidianDivider) > dividerIndex) return [];
    const answer = buildSideText(divider, '', passage.slice(dividerIndex + 1));
    const question = buildQuestion(passage.slice(0, dividerIndex));
    return [{ blocks: passage, question, answer, isReversed: divider.maskedText === '??' }];
  }
  const inlineCards = passage.flatMap(parseInlineCard);
  const usedBlocks = new Set(inlineCards.flatMap(({ blocks }) => blocks));
  const remainingBlocks = passage.filter((block) => !usedBlocks.has(block));
  if (!remainingBlocks.some((block) => containsCloze(block.maskedText) || findHighlights(block).length > 0)) {
    return inlineCards;
  }
  return [...inlineCards, { blocks: remainingBlocks, question: convertToClozes(remainingBlocks), answer: '' }];
}

/** Finds every `==text==`, except those that are really two comparisons, as in `i==n or a==b`. */
const findHighlights = ({ maskedText }: MarkdownBlock): readonly RegExpExecArray[] =>
  [...maskedText.matchAll(HIGHLIGHT_PATTERN)].filter(({ 1: inside = '', index }) =>
    isHighlight(maskedText, index, inside),
  );

/** Drops the leading marker from a question that's a heading, a blockquote or the only item in a list. */
function buildQuestion(blocks: Passage): string {
  const [firstBlock, ...below] = blocks;
  const isInList = below.some(({ marker, depth }) => marker !== '' && depth === firstBlock?.depth);
  return firstBlock && firstBlock.words !== '' && !isInList
    ? buildSideText(firstBlock, firstBlock.words, below)
    : blocksToMarkdown(blocks);
}

/** Parses `question::answer`, or `question:::answer` for a reversed card. Returns one card or none. */
function parseInlineCard(block: MarkdownBlock): readonly RawCard[] {
  if (block.kind !== 'text' || containsCloze(block.maskedText) || isPropertyLine(block)) return [];
  // Prefer colons that follow a space or a question mark, so that "What does std::move do? :: It casts" splits
  // correctly.
  const divider = /[\s?]:::?(?!:)/.exec(block.maskedText) ?? /[^:]:::?(?!:)/.exec(block.maskedText);
  if (!divider) return [];
  const question = block.words.slice(0, divider.index + 1).trim();
  const answer = block.words.slice(divider.index + divider[0].length).trim();
  return [{ blocks: [block], question, answer, isReversed: divider[0].endsWith(':::') }];
}

/** Each highlight becomes a cloze with its own card, unless footnote numbers say how to group them. */
function convertToClozes(blocks: Passage): string {
  let clozeCount = 0;
  const convertedBlocks = blocks.map((block) => {
    const chunks: string[] = [];
    let copiedUpTo = 0;
    for (const { 0: matchedText, 1: inside = '', 2: hint, 3: footnoteNumber, index } of findHighlights(block)) {
      // The match is from `maskedText`, so take the cloze's real text from `words`, skipping the opening `==`.
      const clozeText = insertClozeBreaks(block.words.slice(index + 2, index + 2 + inside.length));
      const hintSuffix = hint ? `::${insertClozeBreaks(hint.replaceAll('\0', ''))}` : '';
      clozeCount = Math.min(clozeCount + 1, 999);
      chunks.push(
        block.words.slice(copiedUpTo, index),
        `{{c${footnoteNumber ?? clozeCount}::${clozeText}${hintSuffix}}}`,
      );
      copiedUpTo = index + matchedText.length;
    }
    return {
      ...block,
      source: block.source.replace(block.words, () => chunks.join('') + block.words.slice(copiedUpTo)),
    };
  });
  return escapeClozeBreaks(blocksToMarkdown(convertedBlocks));
}
