/** The text that a new card starts with, and the rules of the form in which it is written. */
import { measureCardLength, MAX_CARD_CHARACTERS } from '#content/own-cards/card-limit.ts';
import { findClozeNumbers } from '#content/own-cards/clozes.ts';
import type { Deck } from '#content/compiled.ts';
import type { Item } from '#content/questions/item.ts';
import { hasFormatting, hasMarkdownSyntax, plainTextToMarkdown } from '#content/own-cards/markdown-escapes.ts';
import { type MarkupNode, parseMarkup } from '#content/text/markup.ts';
import { type CardText, emptyCardText } from '#content/own-cards/own-card.ts';
import { MAX_OWN_WORDS_CHARACTERS } from '#study/progress/log/log-limits.ts';
import { getParagraphPath } from '#view/features/reading/paragraph-path.ts';
import { getFullQuestionText } from '#content/questions/question-text.ts';

type Sides = Pick<CardText, 'prompt' | 'answer'>;

/** Which side a card still lacks, or `null`. */
export function checkRequiredSides({ prompt, answer }: Sides, hasGap: boolean): string | null {
  if (prompt.trim() === '') return 'Write a question first.';
  return !hasGap && answer.trim() === '' ? 'Write an answer, or hide some words in the question.' : null;
}

/** Why a learner's wording of a card of the course is too long, or `null`. */
export function checkWordingLength({ prompt, answer }: Sides): string | null {
  const longest = Math.max(prompt.length, answer.length);
  if (longest <= MAX_OWN_WORDS_CHARACTERS) return null;
  return `Each side is limited to ${MAX_OWN_WORDS_CHARACTERS} characters, and this one has ${longest}. Split it into several cards.`;
}

/** Why an own card is too long, or `null`. Older imports have stored longer ones, which may stay as long as they are. */
export function checkCardLength(text: Sides, stored: Sides | undefined): string | null {
  const length = measureCardLength(text);
  const limit = Math.max(MAX_CARD_CHARACTERS, stored ? measureCardLength(stored) : 0);
  if (length <= limit) return null;
  const [has, holds] = [length, MAX_CARD_CHARACTERS].map((count) => count.toLocaleString('en'));
  return `A card is limited to ${holds} characters, and this one has ${has}. Split it into several cards.`;
}

const PICTURE = /(!\[[^[\]\n]*\]\(image:[0-9a-f]{32}\))/;

/** Only Markdown can show a picture, so a plain draft that has one becomes Markdown in which its words look as typed. */
export function toMarkdownIfHasImages(text: CardText): CardText {
  if (text.markup === 'markdown' || !PICTURE.test(`${text.prompt}\n${text.answer}`)) return text;
  const inMarkdown = (side: string): string =>
    side
      .split(PICTURE)
      .map((part, index) => (index % 2 === 0 && hasMarkdownSyntax(part) ? plainTextToMarkdown(part) : part))
      .join('');
  return { ...text, markup: 'markdown', prompt: inMarkdown(text.prompt), answer: inMarkdown(text.answer) };
}

/** The text for the form. A card that is only in Markdown because of its pictures opens as it was typed. */
export function toEditableText(text: CardText): CardText {
  if (!hasFormatting(text)) return { ...text, markup: '' };
  const unescaped = (side: string): string =>
    side.replaceAll(/\\(.)|&#(9|32);/g, (_, sign?: string, code?: string) => sign ?? String.fromCharCode(Number(code)));
  const typed: CardText = { ...text, markup: '', prompt: unescaped(text.prompt), answer: unescaped(text.answer) };
  const again = toMarkdownIfHasImages(typed);
  return again.markup === text.markup && again.prompt === text.prompt && again.answer === text.answer ? typed : text;
}

/** Puts the text that names some images on lines of its own, at this position of a side. */
export function insertImageMarkdown(side: string, at: number, markdown: string): string {
  const before = side.slice(0, at);
  const after = side.slice(at);
  return `${before}${before === '' || before.endsWith('\n') ? '' : '\n'}${markdown}${after.startsWith('\n') ? '' : '\n'}${after}`;
}

/** Why these tags cannot be saved, or `null`. */
export function checkTagsLength(tags: readonly string[]): string | null {
  const { length } = tags.join(' ');
  if (length <= MAX_OWN_WORDS_CHARACTERS) return null;
  return `A card’s tags are limited to ${MAX_OWN_WORDS_CHARACTERS} characters, and these have ${length}. Remove some of them.`;
}

/** Turns the words from `start` to `end` into a gap with a new number. Spaces at their ends stay outside it. */
export function insertCloze(text: string, start: number, end: number): string {
  const number = (findClozeNumbers(text).at(-1) ?? 0) + 1;
  // Two colons would begin the gap's hint and two braces would end the gap, so they stay outside it too.
  const hidden = text
    .slice(start, end)
    .split(/(::|\}+)/)
    .map((part, index) => (index % 2 === 1 ? part : part.replace(/\S(?:[^]*\S)?/, `{{c${number}::$&}}`)));
  return text.slice(0, start) + hidden.join('') + text.slice(end);
}

/** Someone who selects more words than this wants them as an answer, and not as a gap in their sentence. */
const MOST_HIDDEN_WORDS = 8;

/** A card about words that were selected in a paragraph, given the text before and after them. */
export function createCardFromSelection(before: string, selected: string, after: string): CardText {
  const start = before.replace(/^[^]*[.?!]\s+/, '');
  const end = /[.?!]\s*$/.test(selected) ? '' : (/^[^]*?[.?!](?=\s|$)/.exec(after)?.[0] ?? after);
  if (selected.trim().split(/\s+/).length > MOST_HIDDEN_WORDS || !/\p{L}/u.test(start + end)) {
    return { ...emptyCardText, answer: selected.trim() };
  }
  const prompt = insertCloze(start + selected + end, start.length, start.length + selected.length);
  return { ...emptyCardText, prompt: prompt.trim() };
}

/** A question that needs its picture or its options makes no card, so the course's card on the same fact is the start. */
export function createCardFromItem(item: Item, deck: Pick<Deck, 'cards' | 'concepts'>): CardText {
  const card = deck.cards.find(({ id }) => id === item.card);
  const module = card?.module ?? deck.concepts.find(({ id }) => id === item.concept)?.module ?? '';
  const about = { ...emptyCardText, concept: item.concept, place: getParagraphPath(item.teaches, module) };
  const answer = item.picture || 'run' in item ? undefined : answerOfItem(item);
  const sides = answer === undefined ? card : { prompt: getFullQuestionText(item), answer };
  return { ...about, prompt: ownTextOf(sides?.prompt ?? ''), answer: ownTextOf(sides?.answer ?? '') };
}

function answerOfItem(item: Item): string | undefined {
  if ('options' in item) {
    return item.options.flatMap(({ isRight, text, why }) => (isRight ? `${text}\n${why}` : [])).join('\n\n');
  }
  if (item.kind === 'numeric') return `${item.answer} ${item.unit}\n${item.why}`;
  return undefined;
}

/** The course's markup as the text of an own card, which keeps code and gaps. */
function ownTextOf(markup: string): string {
  const textOf = (node: MarkupNode): string => {
    if ('children' in node) return node.children.map(textOf).join('');
    if (node.kind === 'citation') return '';
    return { text: node.text, code: `\`${node.text}\``, blank: `{{c1::${node.text}}}` }[node.kind];
  };
  return parseMarkup(markup.replaceAll(/ *\[@[a-z0-9-]+\]/g, ''))
    .map(textOf)
    .join('');
}
