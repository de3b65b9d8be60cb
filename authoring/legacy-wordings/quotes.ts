/** Finds what a quote means today. Where the simulator still says the quoted words, they mean what they say. */
import { rewordings, type PhraseKind, type Rewording } from './rewordings.ts';
import { matchesWording, hasNoWildcards, applyRewording } from './templates.ts';

/** The system whose phrases are quoted. */
export interface QuotedSystem {
  readonly protocol: string;
  /** What the course calls the nodes, if not what the protocol does. */
  readonly names?: readonly string[] | undefined;
}

/** Those of the present `phrases` that a whole quote stands for. */
export function findCurrentPhrases(
  system: QuotedSystem,
  kind: PhraseKind,
  quote: string,
  phrases: readonly string[],
): readonly string[] {
  if (phrases.includes(quote)) return [quote];
  return phrases.filter((phrase) =>
    formerWordings(system, kind, phrase).some((former) => matchesWording(quote, former)),
  );
}

/** For a quote of a piece of a phrase: the pieces of the present `phrases` that stand in its place, or else itself. */
export function migratePartialQuote(
  system: QuotedSystem,
  kind: PhraseKind,
  quote: string,
  phrases: readonly string[],
): readonly string[] {
  if (phrases.some((phrase) => phrase.includes(quote))) return [quote];
  const pieces = phrases.flatMap((phrase) =>
    formerWordings(system, kind, phrase).flatMap((former) => {
      if (former.includes(quote)) return [pieceInPlaceOf(quote, former, phrase)];
      return matchesWording(quote, former) ? [phrase] : [];
    }),
  );
  return pieces.length === 0 ? [quote] : [...new Set(pieces)];
}

/** The present wording of a quote that refers to no single position, such as the name of a move or of an invariant. */
export function migrateName(system: QuotedSystem, kind: PhraseKind, quote: string): string {
  const present = rewordingsOf(system, kind).reduce((name, { was, now }) => applyRewording(name, was, now), quote);
  return hasNoWildcards(present) ? present : quote;
}

function formerWordings(system: QuotedSystem, kind: PhraseKind, phrase: string): readonly string[] {
  const wordings = new Set([phrase]);
  for (const { was, now } of rewordingsOf(system, kind).toReversed()) {
    for (const later of Array.from(wordings)) wordings.add(applyRewording(later, now, was));
  }
  return [...wordings].slice(1);
}

/** A course may have given a node its former name back. */
const rewordingsOf = ({ protocol, names = [] }: QuotedSystem, kind: PhraseKind): readonly Rewording[] =>
  rewordings.filter(
    (each) =>
      (each.protocol ?? protocol) === protocol && (each.kinds?.includes(kind) ?? true) && !names.includes(each.was),
  );

/**
 * A piece that touches the changed words gets all of their replacement, and nothing else of the phrase. So "stored at" still
 * marks any list of servers, also on a board that the player has reached in another way.
 */
function pieceInPlaceOf(quote: string, former: string, present: string): string {
  const before = wordsOf(former);
  const after = wordsOf(present);
  const head = sharedStart(before, after);
  const tail = sharedStart(before.slice(head.length).toReversed(), after.slice(head.length).toReversed());
  const headLength = head.join('').length;
  const tailLength = tail.join('').length;
  const start = former.indexOf(quote);
  const rest = former.length - start - quote.length;
  return present.slice(Math.min(start, headLength), present.length - Math.min(rest, tailLength)).trim() || present;
}

const wordsOf = (phrase: string): readonly string[] => phrase.split(/( )/);

function sharedStart(one: readonly string[], other: readonly string[]): readonly string[] {
  const differs = one.findIndex((word, index) => word !== other[index]);
  return differs < 0 ? one : one.slice(0, differs);
}
