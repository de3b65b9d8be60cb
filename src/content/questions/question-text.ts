/** The words of a question are its facts, and then the question itself. */
import type { Item } from './item.ts';
import { markupToPlainText } from '#content/text/markup.ts';

type Words = Pick<Item, 'text' | 'prompt'>;

export const getFullQuestionText = ({ text, prompt }: Words): string =>
  text === undefined ? prompt : `${text} ${prompt}`;

/** For words that are known to have no abbreviations, such as those of drills. */
export const SIMPLE_SENTENCE_BOUNDARY = /[.?!]”? (?=[\p{Lu}\d`*[“])/gu;

/** Divides a paragraph before its first question or its task, but never inside markup or quotes. */
export function splitFactsAndQuestion(paragraph: string, boundary: RegExp): Words {
  const masked = paragraph.replaceAll(/`.*?`|(\*+).+?\1|\[.*?\]|“.*?(?=[.?!]?”)/g, (span) => 'X'.repeat(span.length));
  const beforeQuestion = masked.split(/\?(?!”)/)[0] ?? '';
  const end = [...paragraph.matchAll(boundary)].findLast(({ index }) => beforeQuestion[index] === paragraph[index]);
  if (!end) return { prompt: paragraph };
  const start = end.index + end[0].length;
  return { text: paragraph.slice(0, start - 1), prompt: paragraph.slice(start) };
}

/** Names a question in a list, without markup: by the idea that it tests, or else by its own words. */
export const getQuestionLabel = (item: Words & Pick<Item, 'idea'>): string =>
  item.idea === undefined
    ? markupToPlainText(getFullQuestionText(item).replaceAll(/\{\{.*?\}\}/g, '[…]'))
    : `${item.idea}.`;
