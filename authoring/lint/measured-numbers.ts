/** Tells a number that somebody has measured or documented, which needs a source, from the number of an example. */
import { listMarkupNodes } from '#content/text/markup.ts';

const companies = '\\b(Amazon|AWS|Cloudflare|Figma|GitHub|Google|Jepsen|Meta|Microsoft|Netflix|Roblox|Stripe)\\b';

/**
 * The numbers of an example are exact, because the author has chosen them: a 30-second lease, Client 2, 40 euros. A
 * number from the real world nearly always looks like one of these.
 */
const signs: readonly RegExp[] = [
  // A share, and a decimal, but not an address, a time or a section such as §5.4.
  /(?<![\p{L}\d/.:§])\d[\d.,]*\s?(%|per ?cent)/u,
  /(?<![\p{L}\d/.:§])\d+(\.\d+)+/u,
  // A year.
  /(?<![\p{L}\d/.,:])(19[5-9]|20[0-3])\d(?![\d,.:]\d|\d)/u,
  // An estimate, and what is usual.
  /\b(about|around|roughly|nearly|almost|up to|only) \d[\d,]*/iu,
  /\d.*?\b(by default|on average)\b|\b(usually|typically|by default|on average)\b.*?\d+/iu,
  // What is said about somebody real.
  new RegExp(`${companies}.*?\\d+|\\d.*?${companies}`, 'u'),
];

/** Words that make the numbers of a sentence an example or the result of a queue, whatever they look like. */
const example = /^(say|suppose|imagine)\b|\bsay,? (\w+ )?\d|\bfor example\b|\bour model\b/iu;

/** Numbers that only identify a part of the course, or the version of a program. */
const names = /\b(module|version|chapter) \d[\d.]*/giu;

/** The first part of a text that looks like a measured number, or `undefined`. */
export function findMeasuredNumber(text: string): string | undefined {
  const words = listMarkupNodes(text).map((node) => (node.kind === 'text' || node.kind === 'blank' ? node.text : ' '));
  return words
    .join('')
    .replaceAll(names, ' ')
    .split(/(?<=[.!?:]) (?=\p{Lu})/u)
    .filter((sentence) => !example.test(sentence))
    .flatMap((sentence) => signs.flatMap((sign) => sign.exec(sentence)?.[0] ?? []))[0];
}

/** Says what to do about a measured number without a source. */
export const describeUnsourcedNumber = (number: string): string =>
  `“${number}” looks measured, so name its source; if it is the number of an example, begin the sentence with “say” or “suppose”`;
