/**
 * Normalises card texts for comparison. Case, punctuation and order are significant. Emphasis, Markdown escapes,
 * spacing and cloze numbering are ignored, because they depend on the file format.
 */
import { fillClozes, parseClozes } from '#content/own-cards/clozes.ts';
import type { CardText } from '#content/own-cards/own-card.ts';
import { joinPatterns } from '#optional/card-files/rules/join-patterns.ts';
import { stripClozes } from '#optional/card-files/rules/sides/sides.ts';

export type ComparableText = Pick<CardText, 'markup' | 'prompt' | 'answer'>;

const FORMATTING_PATTERN = joinPatterns('gu', [
  // Code, formulas, and `*` or `_` directly after a letter or digit are left as they are.
  /(?<kept>```[^]*?```|`[^`\n]+`|\$\$[^$]+\$\$|\$[^\s$][^$\n]*\$|[\p{L}\p{N}][*_]+)/u,
  // A backslash escape, or a space or tab written as an entity.
  /\\(?<escaped>[!-/:-@[-`{-~])|&#(?<indent>32|9);/,
  // Markdown emphasis.
  /(?<mark>\*{1,3}|_{1,3})(?![\s*_])(?<emphasised>[^\n]{0,500}?[^\s\\])\k<mark>(?![\p{L}\p{N}])/u,
  // HTML emphasis.
  /<(?<tag>b|i|u|mark)>(?<tagged>[^\n]{0,500}?)<\/\k<tag>>/,
]);

/** Removes emphasis and resolves escapes. Each named group of `FORMATTING_PATTERN` is one case. */
function stripFormatting(markdown: string): string {
  // The last argument of a replacer has the named groups.
  return markdown.replaceAll(FORMATTING_PATTERN, (_, ...details: Partial<Record<string, string>>[]) => {
    const { kept, escaped, indent, emphasised, tagged = '' } = details.at(-1) ?? {};
    const literalCharacter = indent === undefined ? escaped : String.fromCodePoint(Number(indent));
    return kept ?? literalCharacter ?? stripFormatting(emphasised ?? tagged);
  });
}

/**
 * Strips Markdown formatting, and collapses spaces and blank lines. Line breaks and indentation stay, because they're
 * significant in code.
 */
const normaliseSide = (side: string, markup: ComparableText['markup']): string =>
  (markup === 'markdown' ? stripFormatting(side) : side)
    // Collapse whitespace after a non-space character, which leaves indentation alone.
    .replaceAll(/(\S)(?:[^\S\n]{2,}|[^\S\n ])/g, '$1 ')
    .replaceAll(/ ?\n+/g, '\n')
    .trim();

/** Returns the normalised question, with its clozes filled in. */
export const normaliseQuestion = ({ markup, prompt }: ComparableText): string =>
  normaliseSide(stripClozes(prompt), markup);

/** Returns the normalised answer, which includes the text that the question's clozes hide. */
export function normaliseAnswer({ markup, prompt, answer }: ComparableText): string {
  const clozes = prompt.includes('{{c') ? parseClozes(prompt).filter((node) => typeof node !== 'string') : [];
  return normaliseSide([...clozes.map((cloze) => fillClozes([cloze])), answer].join('\n'), markup);
}

/** Two card texts are the same card if they have the same comparison key. */
export function getComparisonKey({ markup, prompt, answer }: ComparableText): string {
  // Renumber the clozes in order of appearance.
  const newNumbers = new Map<string, number>();
  const renumber = (number: string): string =>
    String(newNumbers.get(number) ?? newNumbers.set(number, newNumbers.size).get(number));
  const renumberedPrompt = prompt.replaceAll(/\{\{c[\d,]+::/g, (marker) => marker.replaceAll(/\d+/g, renumber));
  return `${normaliseSide(renumberedPrompt, markup)}\0${normaliseSide(answer, markup)}`;
}

/** Matches an image on a card, and captures its ID. */
export const IMAGE_PATTERN = /!\[[^[\]]*\]\(image:([0-9a-f]{32})\)/g;

/** For a file that came without its images. Whitespace is ignored too, because missing images leave spaces behind. */
export const getComparisonKeyWithoutImages = (text: ComparableText): string =>
  getComparisonKey(text).replaceAll(IMAGE_PATTERN, '').replaceAll(/\s/g, '');

/** Matches the lettered options at the end of a question. */
const OPTIONS_PATTERN = /\n\n\(?\p{L}[.):] [^]*/u;

export const hasOptions = ({ prompt }: ComparableText): boolean => OPTIONS_PATTERN.test(prompt);

/** Sorts a question's options and removes their letters, because shuffling them doesn't make it another question. */
export const sortOptions = (prompt: string): string =>
  prompt.replace(OPTIONS_PATTERN, (options) =>
    options
      .split(/\n+\(?\p{L}[.):] /u)
      .sort()
      .join('\n'),
  );

/** Like an identity, this has the question after a line break, without its options, or its images if it has words. */
export function getQuestionKey({ markup, prompt }: ComparableText): string {
  const question = prompt.replace(OPTIONS_PATTERN, '').replaceAll(IMAGE_PATTERN, '').trim() || prompt;
  return `\n${getComparisonKey({ markup, prompt: question, answer: '' })}`;
}

/** Matches "3. ", "Q3: ", "(3) ", "3 - " and the numbers in "3.What" and "1.2 What", but not "3 + 4" or "3 nodes". */
const LEADING_NUMBER =
  /^[*_]{0,2}(?:(?:Q|Question|Frage|Card|No)\.? ?|[#([])?\d{1,5}(?:\.\d{1,3})*(?:\\?[.):\]][*_]{0,2} | [-–] (?=\p{L})|[ .)](?=\p{Lu}\p{Ll}))/u;

/** A number in front of a question only gives its position in the file, so it's ignored when matching. */
export const stripLeadingNumber = (question: string): string => question.replace(LEADING_NUMBER, '');
