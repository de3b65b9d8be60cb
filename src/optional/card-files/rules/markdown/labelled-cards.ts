/** Finds cards whose sides have labels such as `Q:` and `A:`. */
import { looksLikeQuestion } from '#optional/card-files/rules/table/column-names.ts';
import { fractionWhere } from '#optional/card-files/rules/table/source-rows.ts';
import { type MarkdownBlock, type RawCard, hasBlankLineAbove, isHorizontalRule, splitBlocksAt } from './block.ts';
import { findLabelPair } from './label-pair.ts';
import { hasQuizOptions, parseSideLabel } from './labels.ts';
import { buildSideText } from './side-text.ts';

/** If `Q:` and `A:` or their usual synonyms don't give any cards, looks for labels of the file's own. */
export function findLabelledCards(blocks: readonly MarkdownBlock[]): readonly RawCard[] {
  const rawCards = splitAtLabels(blocks);
  const pair = rawCards.some(({ answer }) => answer !== '') ? undefined : findLabelPair(blocks);
  if (!pair) return rawCards;
  // Translate the labels, so that the cards start and end by the same rules as English ones.
  const translations = new Map(
    pair.sides.map(({ block, name, rest }) => [
      block,
      { ...block, words: `${name === pair.names[0] ? 'Question' : 'Answer'}: ${rest}` },
    ]),
  );
  const sidesByTranslation = new Map(pair.sides.map((side) => [translations.get(side.block), side]));
  return splitAtLabels(blocks.map((block) => translations.get(block) ?? block)).map((rawCard) => ({
    ...rawCard,
    blocks: rawCard.blocks.map((block) => sidesByTranslation.get(block)?.block ?? block),
    labels: rawCard.blocks.flatMap((block) => sidesByTranslation.get(block)?.label ?? []),
    ...(pair.isDoubtful && { doubtfulLabels: pair.names }),
  }));
}

function splitAtLabels(blocks: readonly MarkdownBlock[]): readonly RawCard[] {
  const blocksByCard: MarkdownBlock[][] = [];
  let currentBlocks: MarkdownBlock[] | undefined;
  let isInAnswer = false;
  const hasHashcardsClozes = blocks.some(startsHashcardsCloze);
  // Each section runs from one question label to the next. It either starts a card or continues the current one.
  for (const section of splitBlocksAt(blocks, (block) => parseSideLabel(block, 'question') !== null)) {
    if (currentBlocks === undefined || startsCard(section, blocksByCard[0]?.[0] ?? section[0])) {
      currentBlocks = [];
      blocksByCard.push(currentBlocks);
      isInAnswer = false;
    }
    const hasAnswer = section.some(isAnswerLabel);
    for (const block of section) {
      const isLabel = isAnswerLabel(block);
      const startsClozeCard =
        hasHashcardsClozes && startsWithC(block) && (hasBlankLineAbove(block) || hasBrackets(block));
      // A card can't end before its answer label, if it has one. Blocks after its end are dropped until the next card.
      if (
        currentBlocks?.[0] &&
        !isLabel &&
        (isInAnswer || !hasAnswer) &&
        (startsClozeCard || endsCard(block, currentBlocks[0]))
      ) {
        currentBlocks = undefined;
      }
      isInAnswer ||= isLabel;
      currentBlocks?.push(block);
    }
  }
  const areTagsCommon = fractionWhere(blocksByCard, (cardBlocks) => cardBlocks.some(isTagField)) > 0.5;
  return blocksByCard.map((cardBlocks) => buildLabelledCard(endAtClosingDetails(cardBlocks), areTagsCommon));
}

/** A card that starts inside a `<details>` element ends with that element. */
function endAtClosingDetails(blocks: readonly MarkdownBlock[]): readonly MarkdownBlock[] {
  const end = blocks.findIndex(({ maskedText }) => /<\/?details\b/i.test(maskedText));
  const closesDetails = end >= 0 && !/<details\b/i.test(blocks[end]?.maskedText ?? '');
  const cardBlocks = blocks.slice(0, end + 1);
  return closesDetails && cardBlocks.some(isAnswerLabel) ? cardBlocks : blocks;
}

/** Whether the line starts with "C: ", which may be a Hashcards cloze card, a quiz option or part of an answer. */
const startsWithC = ({ maskedText }: MarkdownBlock): boolean => maskedText.startsWith('C: ');
/** Whether the line has `[text]` that's neither a link nor an index such as `a[0]`. */
const hasBrackets = ({ maskedText }: MarkdownBlock): boolean => /(?:^|\W)\[[^[\]]+\](?!\()/.test(maskedText);

/**
 * The Hashcards app starts a cloze card with `C:` and puts the clozes in brackets. In other files, a line that starts
 * with `C:` is part of an answer.
 */
const startsHashcardsCloze = (block: MarkdownBlock, index: number): boolean =>
  startsWithC(block) && hasBrackets(block) && (index === 0 || hasBlankLineAbove(block));

const isAnswerLabel = (block: MarkdownBlock): boolean => parseSideLabel(block, 'answer') !== null;

/**
 * Whether a question label starts a new card while the previous card is still open. A label needs less evidence if it's
 * written like `firstLabel`, the file's first question label.
 */
function startsCard(
  [block, ...below]: readonly [MarkdownBlock, ...MarkdownBlock[]],
  firstLabel: MarkdownBlock,
): boolean {
  const looksLikeCard =
    below.some(isAnswerLabel) || looksLikeQuestion(block.words) || block.maskedText.includes(' A: ');
  const matchesFirstLabel =
    parseSideLabel(block, 'question')?.name === parseSideLabel(firstLabel, 'question')?.name &&
    block.depth <= firstLabel.depth &&
    block.isQuoted === firstLabel.isQuoted;
  if (matchesFirstLabel) return looksLikeCard || hasBlankLineAbove(block) || block.level > 0;
  return looksLikeCard && hasBlankLineAbove(block) && block.depth === 0 && !block.isQuoted;
}

/** Whether `block` comes after the end of the answer, for the card that begins at `cardStart`. */
function endsCard(block: MarkdownBlock, cardStart: MarkdownBlock): boolean {
  const isInnerHeading = cardStart.level > 0 && block.level > cardStart.level;
  const isOuterItem = cardStart.marker !== '' && block.marker !== '' && block.depth <= cardStart.depth;
  return isHorizontalRule(block) || (block.level > 0 && !isInnerHeading) || isOuterItem;
}

/**
 * Returns the index of the label that starts the answer, or -1. If "A:" is a quiz option, a later label such as
 * "Answer:" takes precedence.
 */
export function findAnswerLabelIndex(blocks: readonly MarkdownBlock[]): number {
  const labelIndexes = blocks.flatMap((block, index) => (index > 0 && isAnswerLabel(block) ? index : []));
  const [firstLabelIndex = -1] = labelIndexes;
  const wordLabelIndex = labelIndexes.find(
    (index) => parseSideLabel(blocks[index] as MarkdownBlock, 'answer')?.name !== 'a',
  );
  const linesBetween = blocks.slice(firstLabelIndex, wordLabelIndex).map(({ source }) => source);
  return wordLabelIndex !== undefined && hasQuizOptions(linesBetween.join('\n')) ? wordLabelIndex : firstLabelIndex;
}

/** Returns one side's Markdown, without the label on its first block. */
export function extractLabelledSide(
  [labelBlock, ...below]: readonly MarkdownBlock[],
  side: 'question' | 'answer',
): string {
  return labelBlock
    ? buildSideText(labelBlock, parseSideLabel(labelBlock, side)?.rest ?? labelBlock.source, below)
    : '';
}

export const isTagField = ({ maskedText }: MarkdownBlock): boolean => /^Tags: /i.test(maskedText);
export const parseTagField = (block: MarkdownBlock | undefined): readonly string[] =>
  block?.words.slice('Tags:'.length).match(/[^\s,#]+/g) ?? [];

/**
 * Splits a card's blocks into its question, answer and tags. `areTagsCommon` says that most of the file's cards have a
 * "Tags:" line. Otherwise, a line of prose such as "Tags: names that never move" stays in the card's text.
 */
function buildLabelledCard(cardBlocks: readonly MarkdownBlock[], areTagsCommon: boolean): RawCard {
  const isProse = ({ words }: MarkdownBlock): boolean => /(?: \p{L}+){3}/u.test(words);
  const tagField = cardBlocks.findLast((block) => isTagField(block) && (areTagsCommon || !isProse(block)));
  const blocks = cardBlocks.filter((block) => block !== tagField);
  const answerIndex = findAnswerLabelIndex(blocks);
  const tags = parseTagField(tagField);
  if (answerIndex < 0) {
    return { blocks: cardBlocks, tags, ...splitInlineSides(extractLabelledSide(blocks, 'question')) };
  }
  const question = extractLabelledSide(blocks.slice(0, answerIndex), 'question');
  return { blocks: cardBlocks, tags, question, answer: extractLabelledSide(blocks.slice(answerIndex), 'answer') };
}

/** Splits a one-line card at " A: ". Text with several lines is treated as a question with no answer. */
export function splitInlineSides(text: string): Pick<RawCard, 'question' | 'answer'> {
  const [question = '', ...answerParts] = text.includes('\n') ? [text] : text.split(' A: ');
  return { question, answer: answerParts.join(' A: ') };
}
