/**
 * Parses the card list's search query, which follows Anki's syntax: words, "whole phrases", `tag:` and `deck:`. A
 * leading `-` negates any of these except a plain word.
 */
import { type ImportedDeck, type ListedCard, normaliseCardSearchText } from './card-list.ts';
import { isCardInImport } from './decks.ts';

type CardPredicate = (listedCard: ListedCard) => boolean;

/** Matches one search term. Curly quotes count too, because phones type them. An unclosed phrase runs to the end. */
const TERM_PATTERN = /(?:["“”„][^"“”„]*["“”„]?|[^\s"“”„])+/g;

/** Returns a predicate for the cards that match every term. A word or phrase can also match an imported deck's name. */
export function createQueryMatcher(query: string, decks: readonly ImportedDeck[]): CardPredicate {
  const predicates = (normaliseCardSearchText(query).match(TERM_PATTERN) ?? []).map((term) =>
    createTermPredicate(term, decks),
  );
  return (listedCard) => predicates.every((predicate) => predicate(listedCard));
}

/**
 * Whether plain text contains every word and phrase in the query. `tag:`, `deck:` and `-` have no special meaning here.
 */
export function hasAllTerms(text: string, query: string): boolean {
  return (normaliseCardSearchText(query).match(TERM_PATTERN) ?? []).every((term) =>
    createTextMatcher(unquote(term))(normaliseCardSearchText(text)),
  );
}

/** For example, `k8s::net` is under both `k8s` and itself. */
export const isUnderTag = (tag: string, parentTag: string): boolean =>
  tag === parentTag || tag.startsWith(`${parentTag}::`);

function createTermPredicate(term: string, decks: readonly ImportedDeck[]): CardPredicate {
  // A dash before a plain word is matched literally, because engineers search for options such as -rf.
  if (/^-(?:tag:|deck:|["“”„])/.test(term)) {
    const predicate = createTermPredicate(term.slice(1), decks);
    return (listedCard) => !predicate(listedCard);
  }
  const unquotedTerm = unquote(term);
  // The lookahead keeps code such as `tag::name` from being read as a filter.
  const [, field, value = ''] = /^(tag|deck):(?!:)(.*)/.exec(unquotedTerm) ?? [];
  const tag = toTagName(value);
  if (field === 'tag') return createTagPredicate(tag);
  // Anki decks are imported as tags, so `deck:` matches tags too.
  if (field === 'deck') {
    return withDeckNameMatches(createTagPredicate(tag), decks, (name) => matchesTagPattern(toTagName(name), tag));
  }
  const matchesText = createTextMatcher(unquotedTerm);
  return withDeckNameMatches(({ searchText }) => matchesText(searchText), decks, matchesText);
}

/** Extends `predicate` to also match every card in an imported deck whose name matches. */
function withDeckNameMatches(
  predicate: CardPredicate,
  decks: readonly ImportedDeck[],
  matchesName: (name: string) => boolean,
): CardPredicate {
  const matchingDecks = decks.filter(({ name }) => matchesName(normaliseCardSearchText(name)));
  return (listedCard) => predicate(listedCard) || matchingDecks.some((deck) => isCardInImport(deck, listedCard.card));
}

function createTextMatcher(unquotedTerm: string): (text: string) => boolean {
  if (!/\s/.test(unquotedTerm)) return (text) => text.includes(unquotedTerm);
  // A phrase's words may be separated by a line break, or by Markdown markers such as those for bold text and code.
  const escapedWords = unquotedTerm.split(/\s+/).map((word) => word.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&'));
  const phrasePattern = new RegExp(escapedWords.join('[*`~]{0,5}\\s[\\s*`~]*'));
  return (text) => phrasePattern.test(text);
}

/** As in Anki, `tag:none` matches own cards that have no tags. */
function createTagPredicate(tagPattern: string): CardPredicate {
  const matchCache = new Map<string, boolean>();
  const matchesTag = (tag: string): boolean => {
    const isMatch = matchCache.get(tag) ?? matchesTagPattern(normaliseCardSearchText(tag), tagPattern);
    matchCache.set(tag, isMatch);
    return isMatch;
  };
  return ({ card }) =>
    'text' in card && (tagPattern === 'none' ? card.text.tags.length === 0 : card.text.tags.some(matchesTag));
}

const unquote = (term: string): string => term.replaceAll(/["“”„]/g, '').trim();

const toTagName = (name: string): string => name.replaceAll(/\s+/g, '-');

/**
 * Whether the tag, or one of its parents, matches the pattern. `*` is a wildcard, and an empty pattern matches any tag.
 */
const matchesTagPattern = (tag: string, tagPattern: string): boolean =>
  // Appending `::` to both makes the pattern match whole levels, so `k8s` matches `k8s::net` but not `k8s2`.
  matchesSegments(`${tag}::`, `${tagPattern || '*'}::`.split('*'));

/** Whether `text` starts with the first segment and contains the remaining segments in order. */
function matchesSegments(text: string, segments: readonly string[]): boolean {
  let searchStart = 0;
  return segments.every((segment, index) => {
    const matchIndex = text.indexOf(segment, searchStart);
    searchStart = matchIndex + segment.length;
    return index === 0 ? matchIndex === 0 : matchIndex >= 0;
  });
}
