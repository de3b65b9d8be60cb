/** Finds the cards whose sides are labelled, as by `Q:` and `A:`. */
import { isAsking } from '../column-names.ts';
import { fractionWhere } from '../source-rows.ts';
import { type Block, type Draft, isApart, isRule, partsOf } from './block.ts';
import { hasOptions, labelOf } from './labels.ts';
import { textFrom } from './side-text.ts';

export function labelledCards(blocks: readonly Block[]): readonly Draft[] {
  const cards: Block[][] = [];
  let open: Block[] | undefined;
  let isAnswering = false;
  const hasClozes = blocks.some(isClozeCard);
  for (const part of partsOf(blocks, (block) => labelOf(block, 'question') !== null)) {
    if (open === undefined || startsCard(part, cards[0]?.[0] ?? part[0])) {
      open = [];
      cards.push(open);
      isAnswering = false;
    }
    const hasAnswer = part.some(isAnswerLabel);
    for (const block of part) {
      const isLabel = isAnswerLabel(block);
      const isCloze = hasClozes && isLetterC(block) && (isApart(block) || hasBrackets(block));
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
function withinFold(draft: Draft, areTagsUsual: boolean): Draft {
  const { blocks, question, answer } = draft;
  const end = blocks.findIndex(({ bare }) => /<\/?details\b/i.test(bare));
  const closesFold = end >= 0 && !/<details\b/i.test(blocks[end]?.bare ?? '');
  const own = blocks.slice(0, end + 1);
  if (!closesFold || own.length === blocks.length || !own.some(isAnswerLabel)) return draft;
  return { ...labelledCard(own, areTagsUsual), keyQuestion: question, formerAnswer: answer };
}

const isLetterC = ({ bare }: Block): boolean => bare.startsWith('C: ');
const hasBrackets = ({ bare }: Block): boolean => /(?:^|\W)\[[^[\]]+\](?!\()/.test(bare);

/** Hashcards begins a sentence with `C:`, and puts its gaps in brackets. In other files, that is a line of an answer. */
const isClozeCard = (block: Block, index: number): boolean =>
  isLetterC(block) && hasBrackets(block) && (index === 0 || isApart(block));

const isAnswerLabel = (block: Block): boolean => labelOf(block, 'answer') !== null;

/** Whether a label begins a card although the card above has not ended. `first` is the first label of the file. */
function startsCard([block, ...below]: readonly [Block, ...Block[]], first: Block): boolean {
  const isCard = below.some(isAnswerLabel) || isAsking(block.words) || block.bare.includes(' A: ');
  const isLikeFirst =
    labelOf(block, 'question')?.name === labelOf(first, 'question')?.name &&
    block.depth <= first.depth &&
    block.isQuoted === first.isQuoted;
  if (isLikeFirst) return isCard || isApart(block) || block.level > 0;
  return isCard && isApart(block) && block.depth === 0 && !block.isQuoted;
}

/** Whether a block is no longer a part of the answer of the card that begins with `first`. */
function endsCard(block: Block, first: Block): boolean {
  const isInnerHeading = first.level > 0 && block.level > first.level;
  const isOuterItem = first.marker !== '' && block.marker !== '' && block.depth <= first.depth;
  return isRule(block) || (block.level > 0 && !isInnerHeading) || isOuterItem;
}

/** The index of the label that begins the answer, or -1. */
export function answerIndexIn(blocks: readonly Block[]): number {
  const labels = blocks.flatMap((block, at) => (at > 0 && isAnswerLabel(block) ? at : []));
  const [first = -1] = labels;
  const named = labels.find((at) => labelOf(blocks[at] as Block, 'answer')?.name !== 'a');
  const between = blocks.slice(first, named).map(({ source }) => source);
  return named !== undefined && hasOptions(between.join('\n')) ? named : first;
}

export function labelledSide([first, ...below]: readonly Block[], side: 'question' | 'answer'): string {
  return first ? textFrom(first, labelOf(first, side)?.rest ?? first.source, below) : '';
}

export const isTagField = ({ bare }: Block): boolean => /^Tags: /i.test(bare);
export const tagsInField = (block: Block | undefined): readonly string[] =>
  block?.words.slice('Tags:'.length).match(/[^\s,#]+/g) ?? [];

/** Unless most cards have tags, a line such as "Tags: names that never move" is a part of its answer. */
function labelledCard(all: readonly Block[], areTagsUsual: boolean): Draft {
  const isProse = ({ words }: Block): boolean => /(?: \p{L}+){3}/u.test(words);
  const tagField = all.findLast((block) => isTagField(block) && (areTagsUsual || !isProse(block)));
  const blocks = all.filter((block) => block !== tagField);
  const middle = answerIndexIn(blocks);
  const tags = tagsInField(tagField);
  if (middle < 0) return { blocks: all, tags, ...sidesInOneLine(labelledSide(blocks, 'question')) };
  const question = labelledSide(blocks.slice(0, middle), 'question');
  return { blocks: all, tags, question, answer: labelledSide(blocks.slice(middle), 'answer') };
}

export function sidesInOneLine(text: string): Pick<Draft, 'question' | 'answer'> {
  const [question = '', ...answer] = text.includes('\n') ? [text] : text.split(' A: ');
  return { question, answer: answer.join(' A: ') };
}
