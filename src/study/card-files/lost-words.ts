/**
 * Checks the law that every word of a file is on its card. It knows none of the readers and finds the words of a source
 * in a way of its own, so that it also notices what they did not foresee.
 */
import { MAX_CARD_CHARACTERS } from '#content/own-cards/card-limit.ts';
import { stripOverlines } from './html-effects.ts';

const WORD = /[\p{L}\p{N}]+/gu;

/** More than these would not be read, and looking for each of them takes a pass over the card. */
const MOST_LOST = 30;
const MOST_SEARCHES = 500;

/** The words of `source` that are not in `shown`. Markup may split a word, so a part of a word counts too. */
export function findLostWords(source: string, shown: string): readonly string[] {
  const card = stripOverlines(shown);
  // Such a card is left out as a whole.
  if (card.length > 2 * MAX_CARD_CHARACTERS) return [];
  if (card.includes(source)) return [];
  const kept = new Set(card.match(WORD));
  const unsure = [...new Set(source.match(WORD))].filter((word) => !kept.has(word)).slice(0, MOST_SEARCHES);
  return unsure.filter((word) => !card.includes(word)).slice(0, MOST_LOST);
}

const MARKUP = new RegExp(
  [
    /<!--[^]*?(?:-->|$)|<(script|style|svg|head|rp|annotation(?:-xml)?)\b[^]*?(?:<\/\1>|$)|<[!?][^<>]*>/,
    /<\/?[a-z][\w:-]*(?:\s*(?:hidden|open|controls|checked|selected|disabled|readonly|[\w:-]{1,40}\s?=(?:\s{0,40}"[^"]*"|\s{0,40}'[^']*'|\s?[^\s<>"']*(?![^\s<>"'])))){0,200}[\s/]*>/,
    /<\/?[a-z][\w:-]*\s[^<>=]{0,100}=["'][^<>]*>/,
    /&#?\w{1,32};?|\[sound:[^\]\n]{1,300}\]|\[anki:play:\w:\d+\]|\[\[type:[^\]\n]{1,100}\]\]|\{\{c[\d,]+::/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gi',
);

/** Takes out only what is markup beyond doubt. */
export const stripHtmlMarkup = (html: string): string => html.replaceAll(MARKUP, ' ');
