/**
 * A *phrase* is text that the simulator produces, and a *quote* is a course's copy of all or part of one. This file
 * maps quotes to the current wording. A quote that the simulator still produces is left unchanged.
 */
import { rewordings, type PhraseKind, type Rewording } from './rewordings.ts';
import { matchesWording, hasNoWildcards, applyRewording } from './templates.ts';

/** The system whose phrases are quoted. */
export interface QuotedSystem {
  readonly protocol: string;
  /** The course's names for the nodes, if they differ from the protocol's. */
  readonly names?: readonly string[] | undefined;
}

/** Returns the current `phrases` that a quote of a whole phrase refers to, either exactly or in an older wording. */
export function findCurrentPhrases(
  system: QuotedSystem,
  kind: PhraseKind,
  quote: string,
  phrases: readonly string[],
): readonly string[] {
  if (phrases.includes(quote)) return [quote];
  return phrases.filter((phrase) =>
    listLegacyWordings(system, kind, phrase).some((legacyWording) => matchesWording(quote, legacyWording)),
  );
}

/**
 * Migrates a quote of part of a phrase. Returns the corresponding parts of the current `phrases`, or the quote itself
 * if there are none.
 */
export function migratePartialQuote(
  system: QuotedSystem,
  kind: PhraseKind,
  quote: string,
  phrases: readonly string[],
): readonly string[] {
  if (phrases.some((phrase) => phrase.includes(quote))) return [quote];
  const fragments = phrases.flatMap((phrase) =>
    listLegacyWordings(system, kind, phrase).flatMap((legacyWording) => {
      if (legacyWording.includes(quote)) return [findReplacementFragment(quote, legacyWording, phrase)];
      return matchesWording(quote, legacyWording) ? [phrase] : [];
    }),
  );
  return fragments.length === 0 ? [quote] : [...new Set(fragments)];
}

/**
 * Migrates a quote that doesn't depend on a particular state, such as the name of a move or an invariant. Returns it
 * unchanged if the new wording needs a value that the quote doesn't contain.
 */
export function migrateName(system: QuotedSystem, kind: PhraseKind, quote: string): string {
  const currentName = listApplicableRewordings(system, kind).reduce(
    (name, { was, now }) => applyRewording(name, was, now),
    quote,
  );
  return hasNoWildcards(currentName) ? currentName : quote;
}

/** Returns every wording that a current phrase may once have had, by applying the rewordings in reverse. */
function listLegacyWordings(system: QuotedSystem, kind: PhraseKind, phrase: string): readonly string[] {
  const wordings = new Set([phrase]);
  for (const { was, now } of listApplicableRewordings(system, kind).toReversed()) {
    for (const laterWording of Array.from(wordings)) wordings.add(applyRewording(laterWording, now, was));
  }
  // The first entry is the current phrase itself.
  return [...wordings].slice(1);
}

/**
 * Returns the rewordings for this protocol and kind of phrase, except any whose old wording the course uses as a node's
 * name.
 */
const listApplicableRewordings = ({ protocol, names = [] }: QuotedSystem, kind: PhraseKind): readonly Rewording[] =>
  rewordings.filter(
    (rewording) =>
      (rewording.protocol ?? protocol) === protocol &&
      (rewording.kinds?.includes(kind) ?? true) &&
      !names.includes(rewording.was),
  );

/**
 * Returns the part of `currentPhrase` that corresponds to the quoted part of `legacyWording`. If the quote overlaps the
 * changed words, the result covers their whole replacement, but nothing more. That way the quote "stored at" becomes
 * "confirmed by" and still marks any list of servers, even on a board that the player reached by different moves.
 */
function findReplacementFragment(quote: string, legacyWording: string, currentPhrase: string): string {
  const legacyTokens = tokenise(legacyWording);
  const currentTokens = tokenise(currentPhrase);
  const commonPrefix = getCommonPrefix(legacyTokens, currentTokens);
  const commonSuffix = getCommonPrefix(
    legacyTokens.slice(commonPrefix.length).toReversed(),
    currentTokens.slice(commonPrefix.length).toReversed(),
  );
  const prefixLength = commonPrefix.join('').length;
  const suffixLength = commonSuffix.join('').length;
  const charsBeforeQuote = legacyWording.indexOf(quote);
  const charsAfterQuote = legacyWording.length - charsBeforeQuote - quote.length;
  return (
    currentPhrase
      .slice(Math.min(charsBeforeQuote, prefixLength), currentPhrase.length - Math.min(charsAfterQuote, suffixLength))
      .trim() || currentPhrase
  );
}

/** Splits a phrase into words, keeping each space as a token. */
const tokenise = (phrase: string): readonly string[] => phrase.split(/( )/);

function getCommonPrefix(a: readonly string[], b: readonly string[]): readonly string[] {
  const mismatchIndex = a.findIndex((word, index) => word !== b[index]);
  return mismatchIndex < 0 ? a : a.slice(0, mismatchIndex);
}
