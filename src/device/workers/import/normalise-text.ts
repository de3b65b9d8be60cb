/**
 * Two texts are compared as they were written, with their case, signs and order. Only emphasis, Markdown's escapes,
 * spacing and the numbers of gaps make no difference, because those depend on the kind of file.
 */
import { fillClozes, parseClozes } from '#content/own-cards/clozes.ts';
import type { CardText } from '#content/own-cards/own-card.ts';

export type ComparableText = Pick<CardText, 'markup' | 'prompt' | 'answer'>;

const FORMATTING = new RegExp(
  [
    // Code, formulas and the signs inside a word stay as they are.
    /(?<kept>```[^]*?```|`[^`\n]+`|\$\$[^$]+\$\$|\$[^\s$][^$\n]*\$|[\p{L}\p{N}][*_]+)/u,
    /\\(?<escaped>[!-/:-@[-`{-~])|&#(?<indent>32|9);/,
    /(?<mark>\*{1,3}|_{1,3})(?![\s*_])(?<emphasised>[^\n]{0,500}?[^\s\\])\k<mark>(?![\p{L}\p{N}])/u,
    /<(?<tag>b|i|u|mark)>(?<tagged>[^\n]{0,500}?)<\/\k<tag>>/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gu',
);

function withoutFormatting(markdown: string): string {
  let plain = '';
  let done = 0;
  for (const { 0: all, index, groups = {} } of markdown.matchAll(FORMATTING)) {
    const { kept, escaped, indent, emphasised, tagged = '' } = groups;
    const sign = indent === undefined ? escaped : String.fromCodePoint(Number(indent));
    plain += markdown.slice(done, index) + (kept ?? sign ?? withoutFormatting(emphasised ?? tagged));
    done = index + all.length;
  }
  return plain + markdown.slice(done);
}

/** Line breaks and indents stay, because they have a meaning in code. */
const sideOf = (side: string, markup: ComparableText['markup']): string =>
  (markup === 'markdown' ? withoutFormatting(side) : side)
    .replaceAll(/(\S)(?:[^\S\n]{2,}|[^\S\n ])/g, '$1 ')
    .replaceAll(/ ?\n+/g, '\n')
    .trim();

const hasGaps = (prompt: string): boolean => prompt.includes('{{c');

/** The question with its gaps filled in. */
export const normaliseQuestion = ({ markup, prompt }: ComparableText): string =>
  sideOf(hasGaps(prompt) ? fillClozes(parseClozes(prompt)) : prompt, markup);

/** What the gaps hide is part of the answer. */
export function normaliseAnswer({ markup, prompt, answer }: ComparableText): string {
  const gaps = hasGaps(prompt) ? parseClozes(prompt).filter((node) => typeof node !== 'string') : [];
  return sideOf([...gaps.map((gap) => fillClozes([gap])), answer].join('\n'), markup);
}

/** Is equal for two texts if they are the same card. */
export function getComparisonKey({ markup, prompt, answer }: ComparableText): string {
  const order = new Map<string, number>();
  const inOrder = (number: string): string => String(order.get(number) ?? order.set(number, order.size).get(number));
  const renumbered = prompt.replaceAll(/\{\{c[\d,]+::/g, (marker) => marker.replaceAll(/\d+/g, inOrder));
  return `${sideOf(renumbered, markup)}\0${sideOf(answer, markup)}`;
}

/** The same for a file that has come without its pictures, which leave spaces of their own behind. */
export const getComparisonKeyWithoutImages = (text: ComparableText): string =>
  getComparisonKey(text).replaceAll(/!\[[^[\]]*\]\(image:[0-9a-f]{32}\)|\s/g, '');

/** As in "3. ", "Q3: ", "(3) ", "3 - ", "3.What" or "1.2 What", but not as in "3 + 4" or "3 nodes". */
const LEADING_NUMBER =
  /^[*_]{0,2}(?:(?:Q|Question|Frage|Card|No)\.? ?|[#([])?\d{1,5}(?:\.\d{1,3})*(?:\\?[.):\]][*_]{0,2} | [-–] (?=\p{L})|[ .)](?=\p{Lu}\p{Ll}))/u;

/** The number before a question only gives its place in the file. */
export const stripLeadingNumber = (question: string): string => question.replace(LEADING_NUMBER, '');
