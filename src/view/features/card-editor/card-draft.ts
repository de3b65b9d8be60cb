/** Helpers for the card editor: a new card's initial text, edits to that text, and validation. */
import { measureCardLength, MAX_CARD_CHARACTERS } from '#content/own-cards/card-limit.ts';
import { findClozeNumbers } from '#content/own-cards/clozes.ts';
import type { Deck } from '#content/compiled.ts';
import type { Item } from '#content/questions/item.ts';
import { plainTextToMarkdown } from '#content/own-cards/markdown-escapes.ts';
import { hasFormatting, hasMarkdownSyntax } from '#content/own-cards/markdown-syntax.ts';
import { type MarkupNode, parseMarkup } from '#content/text/markup.ts';
import { type CardText, emptyCardText } from '#content/own-cards/own-card.ts';
import { MAX_OWN_WORDS_CHARACTERS } from '#study/progress/log/log-limits.ts';
import { getParagraphPath } from '#view/features/reading/paragraph-path.ts';
import { getFullQuestionText } from '#content/questions/question-text.ts';
import { getItemAnswerText } from './item-answer-text.ts';

type Sides = Pick<CardText, 'prompt' | 'answer'>;

/** Returns an error message if a required side is empty, or `null`. A cloze card doesn't need an answer. */
export function checkRequiredSides({ prompt, answer }: Sides, hasCloze: boolean): string | null {
  if (prompt.trim() === '') return 'Write a question first.';
  return !hasCloze && answer.trim() === '' ? 'Write an answer, or hide some words in the question.' : null;
}

/** Returns an error message if the learner's rewording of a course card is too long, or `null`. */
export function checkWordingLength({ prompt, answer }: Sides): string | null {
  const longestSideLength = Math.max(prompt.length, answer.length);
  if (longestSideLength <= MAX_OWN_WORDS_CHARACTERS) return null;
  return `Each side is limited to ${MAX_OWN_WORDS_CHARACTERS} characters, and this one has ${longestSideLength}. Shorten it, or put the rest on a card of your own.`;
}

/**
 * Returns an error message if an own card is too long, or `null`. Older imports stored cards that are over the limit,
 * and those can be saved as long as they're no longer than `storedText`.
 */
export function checkCardLength(text: Sides, storedText: Sides | undefined): string | null {
  const length = measureCardLength(text);
  const limit = Math.max(MAX_CARD_CHARACTERS, storedText ? measureCardLength(storedText) : 0);
  if (length <= limit) return null;
  const [formattedLength, formattedLimit] = [length, MAX_CARD_CHARACTERS].map((count) => count.toLocaleString('en'));
  return `A card is limited to ${formattedLimit} characters, and this one has ${formattedLength}. Split it into several cards.`;
}

/** Matches `![alt text](image:<id>)`. The capture group makes `split` return the images too, at the odd indices. */
const IMAGE_PATTERN = /(!\[[^[\]\n]*\]\(image:[0-9a-f]{32}\))/;

/**
 * Converts a plain-text draft to Markdown if it has an image, because only Markdown can show one. The text around the
 * images is escaped, so that it looks the same.
 */
export function toMarkdownIfHasImages(text: CardText): CardText {
  if (text.markup === 'markdown' || !IMAGE_PATTERN.test(`${text.prompt}\n${text.answer}`)) return text;
  const escapeAroundImages = (side: string): string =>
    side
      .split(IMAGE_PATTERN)
      .map((segment, index) => (index % 2 === 0 && hasMarkdownSyntax(segment) ? plainTextToMarkdown(segment) : segment))
      .join('');
  return {
    ...text,
    markup: 'markdown',
    prompt: escapeAroundImages(text.prompt),
    answer: escapeAroundImages(text.answer),
  };
}

/**
 * Returns the text to show in the editor. A card opens as plain text if it has no formatting, or if
 * `toMarkdownIfHasImages` would recreate it exactly from the plain text.
 */
export function toEditableText(text: CardText): CardText {
  if (!hasFormatting(text)) return { ...text, markup: '' };
  // Undo backslash escapes, and the entities for a tab (9) and a space (32).
  const unescapeSide = (side: string): string =>
    side.replaceAll(
      /\\(.)|&#(9|32);/g,
      (_, character?: string, charCode?: string) => character ?? String.fromCharCode(Number(charCode)),
    );
  const plainText: CardText = {
    ...text,
    markup: '',
    prompt: unescapeSide(text.prompt),
    answer: unescapeSide(text.answer),
  };
  const roundTripped = toMarkdownIfHasImages(plainText);
  return roundTripped.markup === text.markup &&
    roundTripped.prompt === text.prompt &&
    roundTripped.answer === text.answer
    ? plainText
    : text;
}

/** Inserts image Markdown into a card's side at `offset`, on its own lines. */
export function insertImageMarkdown(side: string, offset: number, markdown: string): string {
  const before = side.slice(0, offset);
  const after = side.slice(offset);
  return `${before}${before === '' || before.endsWith('\n') ? '' : '\n'}${markdown}${after.startsWith('\n') ? '' : '\n'}${after}`;
}

/** Returns an error message if the tags are too long, or `null`. */
export function checkTagsLength(tags: readonly string[]): string | null {
  const { length } = tags.join(' ');
  if (length <= MAX_OWN_WORDS_CHARACTERS) return null;
  return `A card’s tags are limited to ${MAX_OWN_WORDS_CHARACTERS} characters, and these have ${length}. Remove some of them.`;
}

/** Wraps the text from `start` to `end` in a cloze with a new number. Leading and trailing spaces stay outside it. */
export function insertCloze(text: string, start: number, end: number): string {
  const clozeNumber = (findClozeNumbers(text).at(-1) ?? 0) + 1;
  // `::` would start the cloze's hint and `}}` would close the cloze, so the selection is split around `::` and `}`.
  // Each remaining segment gets the same cloze number, from its first non-space character to its last.
  const segments = text
    .slice(start, end)
    .split(/(::|\}+)/)
    .map((segment, index) => (index % 2 === 1 ? segment : segment.replace(/\S(?:[^]*\S)?/, `{{c${clozeNumber}::$&}}`)));
  return text.slice(0, start) + segments.join('') + text.slice(end);
}

/** If the learner selects more words than this, they become the card's answer instead of a cloze in their sentence. */
const MAX_CLOZE_WORDS = 8;

/**
 * Creates a card from text that was selected in a paragraph, given the text before and after the selection. The
 * selection becomes a cloze in its sentence. If it's too long for that, or the sentence has no other words, it becomes
 * the answer, and the question is left empty.
 */
export function createCardFromSelection(before: string, selected: string, after: string): CardText {
  // The rest of the selection's sentence: everything after the previous `.`, `?` or `!`, and up to the next one.
  const sentenceStart = before.replace(/^[^]*[.?!]\s+/, '');
  const sentenceEnd = /[.?!]\s*$/.test(selected) ? '' : (/^[^]*?[.?!](?=\s|$)/.exec(after)?.[0] ?? after);
  if (selected.trim().split(/\s+/).length > MAX_CLOZE_WORDS || !/\p{L}/u.test(sentenceStart + sentenceEnd)) {
    return { ...emptyCardText, answer: selected.trim() };
  }
  const prompt = insertCloze(
    sentenceStart + selected + sentenceEnd,
    sentenceStart.length,
    sentenceStart.length + selected.length,
  );
  return { ...emptyCardText, prompt: prompt.trim() };
}

/**
 * Creates a card from a question. If the question has a diagram, or its answer can't be written as text, both sides
 * are left for the learner to write, because a copy of the course's card for the same fact would be a duplicate.
 */
export function createCardFromItem(item: Item, deck: Pick<Deck, 'cards' | 'concepts'>): CardText {
  const card = deck.cards.find(({ id }) => id === item.card);
  const module = card?.module ?? deck.concepts.find(({ id }) => id === item.concept)?.module ?? '';
  const baseText = { ...emptyCardText, concept: item.concept, place: getParagraphPath(item.teaches, module) };
  const answerText = getItemAnswerText(item);
  if (answerText === undefined) return baseText;
  return {
    ...baseText,
    prompt: markupToOwnCardText(getFullQuestionText(item)),
    answer: markupToOwnCardText(answerText),
  };
}

/**
 * Converts course markup to own-card text. It keeps code and clozes, and drops formatting and citations such as
 * `[@id]`.
 */
function markupToOwnCardText(markup: string): string {
  const nodeToText = (node: MarkupNode): string => {
    if ('children' in node) return node.children.map(nodeToText).join('');
    if (node.kind === 'citation') return '';
    return { text: node.text, code: `\`${node.text}\``, blank: `{{c1::${node.text}}}` }[node.kind];
  };
  return parseMarkup(markup.replaceAll(/ *\[@[a-z0-9-]+\]/g, ''))
    .map(nodeToText)
    .join('');
}
