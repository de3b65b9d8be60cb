/** Finds the cards of Obsidian's plug-in Spaced Repetition: `::`, `:::`, a line with `?` or `??`, and `==gaps==`. */
import { escapeClozeBreaks, insertClozeBreaks } from '../cloze-escapes.ts';
import { containsCloze } from '../source-rows.ts';
import { type MarkdownBlock, type RawCard, hasBlankLineAbove, isHorizontalRule, isTagLine } from './block.ts';
import { buildSideText, blocksToMarkdown } from './side-text.ts';
import { isPropertyLine } from './tagged-cards.ts';
import { isHighlight } from './word-boundaries.ts';

export const isObsidianDivider = ({ maskedText }: MarkdownBlock): boolean => maskedText === '?' || maskedText === '??';

const HIGHLIGHT = /==([^\s=](?:(?:[^=]|=[^=])*?[^\s=])?)==(?:\^\[([^[\]]*)\])?(?:\[\^(\d{1,3})\])?/g;
const DECK = /(?:^|\s)#flashcards?(?:\/([^\s#]+))?(?=\s|$)/gi;

export const hasDeckTag = ({ maskedText }: MarkdownBlock): boolean => maskedText.search(DECK) >= 0;

type Passage = readonly MarkdownBlock[];

/** The blocks between empty lines. In a file that ends its cards with `+++`, an answer may have empty lines. */
export function splitIntoPassages(blocks: readonly MarkdownBlock[]): readonly Passage[] {
  const hasEnds = blocks.some(({ maskedText }) => maskedText === '+++');
  const passages: MarkdownBlock[][] = [[]];
  let isAnswer = false;
  for (const [index, block] of blocks.entries()) {
    const [isAfterDivider, isBeforeDivider] = [blocks[index - 1], blocks[index + 1]].map(
      (one) => one && isObsidianDivider(one),
    );
    const goesOn: boolean = hasEnds && isAnswer;
    const isSection = block.level > 0 && !isAfterDivider && !isBeforeDivider;
    const isBorder: boolean = goesOn
      ? block.maskedText === '+++'
      : isHorizontalRule(block) || isTagLine(block) || isSection;
    const isNew: boolean = !goesOn && hasBlankLineAbove(block) && !isAfterDivider && !isObsidianDivider(block);
    if (isBorder || isNew) passages.push([]);
    if (!isBorder) passages.at(-1)?.push(block);
    isAnswer = isObsidianDivider(block) || (isAnswer && !isBorder && !isNew);
  }
  return passages.filter(({ length }) => length > 0);
}

export function findObsidianCards(blocks: readonly MarkdownBlock[]): readonly RawCard[] {
  // A tag names the deck of the cards below it, and the first one also of those above.
  const decks = blocks.filter(hasDeckTag).reverse();
  let deck = decks.at(-1);
  return withTablesJoined(splitIntoPassages(blocks)).map((draft) => {
    while ((decks.at(-1)?.number ?? Infinity) <= (draft.blocks[0]?.number ?? 0)) deck = decks.pop();
    const paths = Array.from(deck?.maskedText.slice(0, 1000).matchAll(DECK) ?? [], ([, path = '']) => path);
    const tags = paths.filter(Boolean).map((path) => path.replaceAll('/', '::'));
    const { question, formerQuestion } = draft;
    const former = formerQuestion !== undefined && { formerQuestion: withoutDecks(formerQuestion) };
    return { ...draft, question: withoutDecks(question), ...former, tags };
  });
}

const withoutDecks = (question: string): string => question.replaceAll(DECK, '').trim();

/** A table needs an empty line above it, which then does not end the side that the table belongs to. */
function withTablesJoined(passages: readonly Passage[]): readonly RawCard[] {
  const drafts = passages.map(cardsOfPassage);
  const isTableBelow = (at: number): boolean => {
    const above = passages[at - 1]?.at(-1);
    const first = passages[at]?.[0];
    return first?.maskedText.startsWith('|') === true && above?.number === first.number - 2;
  };
  const looseAt = (at: number): Passage => (drafts[at]?.length === 0 ? (passages[at] ?? []) : []);
  return passages.flatMap((passage, at) => {
    const [draft] = drafts[at] ?? [];
    if (draft === undefined || !passage.some(isObsidianDivider)) return drafts[at] ?? [];
    const above = isTableBelow(at) ? looseAt(at - 1) : [];
    const below = isTableBelow(at + 1) ? looseAt(at + 1) : [];
    return {
      ...draft,
      blocks: [...above, ...passage, ...below],
      question: [blocksToMarkdown(above), draft.question].filter(Boolean).join('\n\n'),
      ...(above.length > 0 && { formerQuestion: draft.question }),
      answer: [draft.answer, blocksToMarkdown(below)].filter(Boolean).join('\n\n'),
    };
  });
}

function cardsOfPassage(passage: Passage): readonly RawCard[] {
  const middle = passage.findIndex(isObsidianDivider);
  const divider = passage[middle];
  if (divider) {
    // Without an empty line between two cards, nobody can tell where the first answer ends.
    if (passage.findLastIndex(isObsidianDivider) > middle) return [];
    const answer = buildSideText(divider, '', passage.slice(middle + 1));
    const question = questionOf(passage.slice(0, middle));
    return [{ blocks: passage, question, answer, isReversed: divider.maskedText === '??' }];
  }
  const inline = passage.flatMap(cardOfLine);
  const used = new Set(inline.flatMap(({ blocks }) => blocks));
  const rest = passage.filter((block) => !used.has(block));
  if (!rest.some((block) => containsCloze(block.maskedText) || highlightsIn(block).length > 0)) return inline;
  // Releases up to 1.1.0 also made a gap of what lies between two comparisons.
  const question = withGaps(rest, highlightsIn);
  const former = withGaps(rest, equalsPairsIn);
  return [...inline, { blocks: rest, question, answer: '', ...(former !== question && { formerQuestion: former }) }];
}

const equalsPairsIn = ({ maskedText }: MarkdownBlock): readonly RegExpExecArray[] => [
  ...maskedText.matchAll(HIGHLIGHT),
];

const highlightsIn = (block: MarkdownBlock): readonly RegExpExecArray[] =>
  equalsPairsIn(block).filter(({ 1: inside = '', index }) => isHighlight(block.maskedText, index, inside));

/** A question that is a heading, a quotation or the only item of a list needs no sign of that. */
function questionOf(blocks: Passage): string {
  const [first, ...below] = blocks;
  const isInList = below.some(({ marker, depth }) => marker !== '' && depth === first?.depth);
  return first && first.words !== '' && !isInList ? buildSideText(first, first.words, below) : blocksToMarkdown(blocks);
}

function cardOfLine(block: MarkdownBlock): readonly RawCard[] {
  if (block.kind !== 'text' || containsCloze(block.maskedText) || isPropertyLine(block)) return [];
  // In "What does std::move do? :: It casts", the colons with spaces or after the question mark divide the card.
  const divider = /[\s?]:::?(?!:)/.exec(block.maskedText) ?? /[^:]:::?(?!:)/.exec(block.maskedText);
  if (!divider) return [];
  const question = block.words.slice(0, divider.index + 1).trim();
  const answer = block.words.slice(divider.index + divider[0].length).trim();
  return [{ blocks: [block], question, answer, isReversed: divider[0].endsWith(':::') }];
}

/** Each highlight is a card, unless footnotes number them. */
function withGaps(blocks: Passage, gapsIn: typeof highlightsIn): string {
  let count = 0;
  const changed = blocks.map((block) => {
    const pieces: string[] = [];
    let done = 0;
    for (const { 0: whole, 1: inside = '', 2: hint, 3: number, index } of gapsIn(block)) {
      const hidden = insertClozeBreaks(block.words.slice(index + 2, index + 2 + inside.length));
      const shown = hint ? `::${insertClozeBreaks(hint.replaceAll('\0', ''))}` : '';
      count = Math.min(count + 1, 999);
      pieces.push(block.words.slice(done, index), `{{c${number ?? count}::${hidden}${shown}}}`);
      done = index + whole.length;
    }
    return { ...block, source: block.source.replace(block.words, () => pieces.join('') + block.words.slice(done)) };
  });
  return escapeClozeBreaks(blocksToMarkdown(changed));
}
