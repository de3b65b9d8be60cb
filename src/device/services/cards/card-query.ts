/** Reads a search in the list of cards as Anki does: words, "whole phrases", `tag:` or `deck:`, and `-` before a filter. */
import { type ImportedDeck, type ListedCard, normaliseCardSearchText } from './card-list.ts';
import { isCardInImport } from './decks.ts';

type Test = (listed: ListedCard) => boolean;

/** Phones type curly quotation marks. A phrase that is not closed yet runs to the end. */
const TERM = /(?:["“”„][^"“”„]*["“”„]?|[^\s"“”„])+/g;

export function createQueryMatcher(query: string, decks: readonly ImportedDeck[]): Test {
  const tests = (normaliseCardSearchText(query).match(TERM) ?? []).map((term) => testOfTerm(term, decks));
  return (listed) => tests.every((test) => test(listed));
}

/** Searches a text that isn't a listed card, and so has no tags and no deck. */
export function hasAllTerms(text: string, query: string): boolean {
  return (normaliseCardSearchText(query).match(TERM) ?? []).every((term) =>
    testOfWords(unquote(term))(normaliseCardSearchText(text)),
  );
}

/** `k8s::net` is under `k8s`, and under itself. */
export const isUnderTag = (tag: string, outer: string): boolean => tag === outer || tag.startsWith(`${outer}::`);

function testOfTerm(term: string, decks: readonly ImportedDeck[]): Test {
  // Before a bare word a dash stays a dash, because engineers search for options such as -rf.
  if (/^-(?:tag:|deck:|["“”„])/.test(term)) {
    const test = testOfTerm(term.slice(1), decks);
    return (listed) => !test(listed);
  }
  const unquoted = unquote(term);
  const [, filter, value = ''] = /^(tag|deck):(?!:)(.*)/.exec(unquoted) ?? [];
  const tag = asTag(value);
  if (filter === 'tag') return testOfTag(tag);
  // Anki's decks are imported as tags, so `deck:` finds those too.
  if (filter === 'deck') return orInDeck(testOfTag(tag), decks, (name) => fitsTag(asTag(name), tag));
  const isIn = testOfWords(unquoted);
  return orInDeck(({ words }) => isIn(words), decks, isIn);
}

function orInDeck(test: Test, decks: readonly ImportedDeck[], fitsName: (name: string) => boolean): Test {
  const fitting = decks.filter(({ name }) => fitsName(normaliseCardSearchText(name)));
  return (listed) => test(listed) || fitting.some((deck) => isCardInImport(deck, listed.card));
}

function testOfWords(unquoted: string): (words: string) => boolean {
  if (!/\s/.test(unquoted)) return (words) => words.includes(unquoted);
  // The words of a phrase may stand on two lines, or have the signs of bold text or code between them.
  const escaped = unquoted.split(/\s+/).map((word) => word.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&'));
  const phrase = new RegExp(escaped.join('[*`~]{0,5}\\s[\\s*`~]*'));
  return (words) => phrase.test(words);
}

function testOfTag(wanted: string): Test {
  const known = new Map<string, boolean>();
  const fits = (tag: string): boolean => {
    const isFit = known.get(tag) ?? fitsTag(normaliseCardSearchText(tag), wanted);
    known.set(tag, isFit);
    return isFit;
  };
  return ({ card }) => 'text' in card && (wanted === 'none' ? card.text.tags.length === 0 : card.text.tags.some(fits));
}

const unquote = (term: string): string => term.replaceAll(/["“”„]/g, '').trim();

const asTag = (name: string): string => name.replaceAll(/\s+/g, '-');

const fitsTag = (tag: string, wanted: string): boolean => fitsPattern(`${tag}::`, `${wanted || '*'}::`.split('*'));

/** Whether a text begins with the first of these parts, and has the others after it in their order. */
function fitsPattern(text: string, parts: readonly string[]): boolean {
  let from = 0;
  return parts.every((part, index) => {
    const at = text.indexOf(part, from);
    from = at + part.length;
    return index === 0 ? at === 0 : at >= 0;
  });
}
