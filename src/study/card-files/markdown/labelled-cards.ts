/** Finds the cards whose sides are labelled, as by `Q:` and `A:`. */
import { looksLikeQuestion } from '../column-names.ts';
import { fractionWhere } from '../source-rows.ts';
import { type MarkdownBlock, type RawCard, hasBlankLineAbove, isHorizontalRule, splitBlocksAt } from './block.ts';
import { hasQuizOptions, parseSideLabel } from './labels.ts';
import { buildSideText } from './side-text.ts';

export function findLabelledCards(blocks: readonly MarkdownBlock[]): readonly RawCard[] {
  const cards: MarkdownBlock[][] = [];
  let open: MarkdownBlock[] | undefined;
  let isAnswering = false;
  const hasClozes = blocks.some(isClozeCard);
  for (const part of splitBlocksAt(blocks, (block) => parseSideLabel(block, 'question') !== null)) {
    if (open === undefined || startsCard(part, cards[0]?.[0] ?? part[0])) {
      open = [];
      cards.push(open);
      isAnswering = false;
    }
    const hasAnswer = part.some(isAnswerLabel);
    for (const block of part) {
      const isLabel = isAnswerLabel(block);
      const isCloze = hasClozes && isLetterC(block) && (hasBlankLineAbove(block) || hasBrackets(block));
      if (open?.[0] && !isLabel && (isAnswering || !hasAnswer) && (isCloze || endsCard(block, open[0]))) {
        open = undefined;
      }
      isAnswering ||= isLabel;
      open?.push(block);
    }
  }
  const areTagsUsual = fractionWhere(cards, (card) => card.some(isTagField)) > 0.5;
  return cards.map((card) => {
    // Releases up to 1.1.0 ended every card at "C: ", also among the options of a question.
    const formerEnd = card.findIndex((block) => isLetterC(block));
    const isCut = formerEnd > 0 && (card.slice(0, formerEnd).some(isAnswerLabel) || !card.some(isAnswerLabel));
    const draft = withinFold(labelledCard(card, areTagsUsual), areTagsUsual);
    return isCut ? { ...draft, formerQuestion: labelledCard(card.slice(0, formerEnd), true).question } : draft;
  });
}

/** A card that begins inside a `<details>` element ends with it. Releases up to 1.4.0 went on into the next one. */
function withinFold(draft: RawCard, areTagsUsual: boolean): RawCard {
  const { blocks, question, answer } = draft;
  const end = blocks.findIndex(({ maskedText }) => /<\/?details\b/i.test(maskedText));
  const closesFold = end >= 0 && !/<details\b/i.test(blocks[end]?.maskedText ?? '');
  const own = blocks.slice(0, end + 1);
  if (!closesFold || own.length === blocks.length || !own.some(isAnswerLabel)) return draft;
  return { ...labelledCard(own, areTagsUsual), keyQuestion: question, formerAnswer: answer };
}

const isLetterC = ({ maskedText }: MarkdownBlock): boolean => maskedText.startsWith('C: ');
const hasBrackets = ({ maskedText }: MarkdownBlock): boolean => /(?:^|\W)\[[^[\]]+\](?!\()/.test(maskedText);

/** Hashcards begins a sentence with `C:`, and puts its gaps in brackets. In other files, that is a line of an answer. */
const isClozeCard = (block: MarkdownBlock, index: number): boolean =>
  isLetterC(block) && hasBrackets(block) && (index === 0 || hasBlankLineAbove(block));

const isAnswerLabel = (block: MarkdownBlock): boolean => parseSideLabel(block, 'answer') !== null;

/** Whether a label begins a card although the card above has not ended. `first` is the first label of the file. */
function startsCard([block, ...below]: readonly [MarkdownBlock, ...MarkdownBlock[]], first: MarkdownBlock): boolean {
  const isCard = below.some(isAnswerLabel) || looksLikeQuestion(block.words) || block.maskedText.includes(' A: ');
  const isLikeFirst =
    parseSideLabel(block, 'question')?.name === parseSideLabel(first, 'question')?.name &&
    block.depth <= first.depth &&
    block.isQuoted === first.isQuoted;
  if (isLikeFirst) return isCard || hasBlankLineAbove(block) || block.level > 0;
  return isCard && hasBlankLineAbove(block) && block.depth === 0 && !block.isQuoted;
}

/** Whether a block is no longer a part of the answer of the card that begins with `first`. */
function endsCard(block: MarkdownBlock, first: MarkdownBlock): boolean {
  const isInnerHeading = first.level > 0 && block.level > first.level;
  const isOuterItem = first.marker !== '' && block.marker !== '' && block.depth <= first.depth;
  return isHorizontalRule(block) || (block.level > 0 && !isInnerHeading) || isOuterItem;
}

/** The index of the label that begins the answer, or -1. */
export function findAnswerLabelIndex(blocks: readonly MarkdownBlock[]): number {
  const labels = blocks.flatMap((block, at) => (at > 0 && isAnswerLabel(block) ? at : []));
  const [first = -1] = labels;
  const named = labels.find((at) => parseSideLabel(blocks[at] as MarkdownBlock, 'answer')?.name !== 'a');
  const between = blocks.slice(first, named).map(({ source }) => source);
  return named !== undefined && hasQuizOptions(between.join('\n')) ? named : first;
}

export function extractLabelledSide([first, ...below]: readonly MarkdownBlock[], side: 'question' | 'answer'): string {
  return first ? buildSideText(first, parseSideLabel(first, side)?.rest ?? first.source, below) : '';
}

export const isTagField = ({ maskedText }: MarkdownBlock): boolean => /^Tags: /i.test(maskedText);
export const parseTagField = (block: MarkdownBlock | undefined): readonly string[] =>
  block?.words.slice('Tags:'.length).match(/[^\s,#]+/g) ?? [];

/** Unless most cards have tags, a line such as "Tags: names that never move" is a part of its answer. */
function labelledCard(all: readonly MarkdownBlock[], areTagsUsual: boolean): RawCard {
  const isProse = ({ words }: MarkdownBlock): boolean => /(?: \p{L}+){3}/u.test(words);
  const tagField = all.findLast((block) => isTagField(block) && (areTagsUsual || !isProse(block)));
  const blocks = all.filter((block) => block !== tagField);
  const middle = findAnswerLabelIndex(blocks);
  const tags = parseTagField(tagField);
  if (middle < 0) return { blocks: all, tags, ...splitInlineSides(extractLabelledSide(blocks, 'question')) };
  const question = extractLabelledSide(blocks.slice(0, middle), 'question');
  return { blocks: all, tags, question, answer: extractLabelledSide(blocks.slice(middle), 'answer') };
}

export function splitInlineSides(text: string): Pick<RawCard, 'question' | 'answer'> {
  const [question = '', ...answer] = text.includes('\n') ? [text] : text.split(' A: ');
  return { question, answer: answer.join(' A: ') };
}
