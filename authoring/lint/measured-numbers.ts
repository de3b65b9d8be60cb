/** Tells measured or documented numbers, which need a source, apart from numbers that were made up for an example. */
import { listMarkupNodes } from '#content/text/markup.ts';

const COMPANY_NAMES = '\\b(Amazon|AWS|Cloudflare|Figma|GitHub|Google|Jepsen|Meta|Microsoft|Netflix|Roblox|Stripe)\\b';

/**
 * Numbers in examples are exact, because the author chose them: a 30-second lease, Client 2, 40 euros. A real-world
 * number nearly always matches one of these patterns.
 */
const MEASUREMENT_PATTERNS: readonly RegExp[] = [
  // A percentage or a decimal, unless it's part of an address, a time or a section number such as §5.4.
  /(?<![\p{L}\d/.:§])\d[\d.,]*\s?(%|per ?cent)/u,
  /(?<![\p{L}\d/.:§])\d+(\.\d+)+/u,
  // A year from 1950 to 2039.
  /(?<![\p{L}\d/.,:])(19[5-9]|20[0-3])\d(?![\d,.:]\d|\d)/u,
  // An estimate, or a typical or default value.
  /\b(about|around|roughly|nearly|almost|up to|only) \d[\d,]*/iu,
  /\d.*?\b(by default|on average)\b|\b(usually|typically|by default|on average)\b.*?\d+/iu,
  // A number in the same sentence as a real company or organisation.
  new RegExp(`${COMPANY_NAMES}.*?\\d+|\\d.*?${COMPANY_NAMES}`, 'u'),
];

/**
 * Phrases that mark a sentence's numbers as an example or as a result of our queue model, however measured they look.
 */
const EXEMPT_SENTENCE_PATTERN = /^(say|suppose|imagine)\b|\bsay,? (\w+ )?\d|\bfor example\b|\bour model\b/iu;

/** Numbers that only identify a module, a chapter or a software version. */
const IDENTIFIER_NUMBER_PATTERN = /\b(module|version|chapter) \d[\d.]*/giu;

/** Returns a fragment from the first sentence that seems to have a measured number, or `undefined` if none does. */
export function findMeasuredNumber(text: string): string | undefined {
  // Replace code, citations and other markup with spaces, so that their digits don't count.
  const proseFragments = listMarkupNodes(text).map((node) =>
    node.kind === 'text' || node.kind === 'blank' ? node.text : ' ',
  );
  return proseFragments
    .join('')
    .replaceAll(IDENTIFIER_NUMBER_PATTERN, ' ')
    // Split into sentences, at punctuation that's followed by a capital letter.
    .split(/(?<=[.!?:]) (?=\p{Lu})/u)
    .filter((sentence) => !EXEMPT_SENTENCE_PATTERN.test(sentence))
    .flatMap((sentence) => MEASUREMENT_PATTERNS.flatMap((pattern) => pattern.exec(sentence)?.[0] ?? []))[0];
}

/** Returns the message for a measured number that has no source. */
export const describeUnsourcedNumber = (numberText: string): string =>
  `“${numberText}” looks measured, so name its source; if it is the number of an example, begin the sentence with “say” or “suppose”`;
