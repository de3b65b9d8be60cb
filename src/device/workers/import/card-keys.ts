/**
 * The keys of imported texts. A key comes from the identity of its row, which is an id or else the question, so several
 * texts can have one identity. `match-cards.ts` decides which of them a row is.
 */
import { computeChecksum } from '#base/checksum.ts';
import { groupBy } from '#base/group-by.ts';
import type { IncomingCard } from '#study/card-files/file-card.ts';
import { OWN_CARD_GUID_PREFIX } from '#content/own-cards/own-card-id.ts';
import { writingToCardText } from '#study/progress/decks/own-card-fields.ts';
import type { ImportsRow } from '#study/progress/projections/rows.ts';
import type { WritingRow } from '#study/progress/writing/writing.ts';

export interface FileRow {
  /** Its place among the incoming cards. */
  readonly index: number;
  readonly card: IncomingCard;
}

export interface KeyedCard extends FileRow {
  readonly key: string;
}

export interface FileRows {
  readonly rows: readonly FileRow[];
  /** The indexes of the cards that repeat an earlier one exactly. */
  readonly repeated: readonly number[];
  /** The indexes of those that are one side or gap of a text that the learner has or had. */
  readonly known: readonly number[];
  /** The keys of the texts that the file has only in parts, or as the back of another text. */
  readonly partialMatchKeys: ReadonlySet<string>;
}

/** The texts that the learner has or has deleted. */
type Stored = ReadonlyMap<string, WritingRow>;

export function classifyFileRows(incoming: readonly IncomingCard[], stored: Stored): FileRows {
  const rows: FileRow[] = [];
  const repeated: number[] = [];
  const known: number[] = [];
  const seen = new Set<string>();
  const inParts = new Set<string>();
  for (const [index, part] of incoming.entries()) {
    const card = unsplitIfKnown(part, stored);
    const whole = keyOfWhole(part.identity);
    if (stored.has(whole) || card.identity !== part.identity) {
      inParts.add(whole);
      known.push(index);
      continue;
    }
    const said = JSON.stringify([card.identity, card.text.prompt, card.text.answer, card.text.isReversed]);
    if (seen.has(said)) repeated.push(index);
    else rows.push({ index, card });
    seen.add(said);
    if (card.backIdentity !== undefined) inParts.add(firstKeyOf(card.backIdentity));
  }
  return { rows, repeated, known, partialMatchKeys: inParts };
}

/** The key in a guid of Quorum's own export. */
export function parseExportedKey(identity: string): string | undefined {
  const key = identity.startsWith(OWN_CARD_GUID_PREFIX) ? identity.slice(OWN_CARD_GUID_PREFIX.length) : '';
  return /^[a-z0-9-]{1,40}$/.test(key) ? key : undefined;
}

const firstKeyOf = (identity: string): string => computeChecksum(`0 ${identity}`);

/** The first file that has an identity numbers its rows, as every release does, so all devices get the same keys from it. */
export const computeNumberedKey = (identity: string, number: number): string =>
  (number === 0 && parseExportedKey(identity)) || computeChecksum(`${number} ${identity}`);

/**
 * The key of a card whose identity a different text has already. It begins with the first key of that identity, so that
 * the text is still found after its answer has changed. Such a text may also have taken the key that we try first.
 */
export function computeCollisionKey({ identity, text }: IncomingCard, isTaken: (key: string) => boolean): string {
  let sum = computeChecksum(JSON.stringify([text.prompt, text.answer]));
  while (isTaken(`${firstKeyOf(identity)}-${sum}`)) sum = computeChecksum(sum);
  return `${firstKeyOf(identity)}-${sum}`;
}

/** The keys of the stored texts that a row may be, going by its identity. */
export interface IdentityCandidates {
  /** Those that were made from that identity. */
  readonly own: readonly string[];
  /** Those that such a row was paired with. */
  readonly paired: readonly string[];
}

/** `count` is the number of rows that have the identity now. Earlier files may have had more. */
export function createCandidateFinder(
  writings: Stored,
  stored: Stored,
  { pairings }: ImportsRow,
): (identity: string, count: number) => IdentityCandidates {
  const pairs = groupBy(
    pairings.flatMap((pairing) => pairing.pairs),
    ({ row }) => row,
  );
  const colliding = groupBy(
    [...new Set([...stored.keys(), ...pairs.keys()])].filter((key) => key.includes('-')),
    (key) => key.slice(0, key.indexOf('-')),
  );
  const isStored = (key: string): boolean => stored.has(key);
  return (identity, count) => {
    const keys = colliding.size === 0 ? [] : [...(colliding.get(firstKeyOf(identity)) ?? [])];
    for (let number = 0; ; number++) {
      const key = computeNumberedKey(identity, number);
      if (number >= count && !writings.has(key) && !pairs.has(key)) break;
      keys.push(key);
    }
    const paired = keys.flatMap((row) => (pairs.get(row) ?? []).map(({ key }) => key));
    return { own: keys.filter(isStored), paired: paired.filter(isStored) };
  };
}

/** A note that the learner has as one text stays one, because a gap that moved to another text would lose its schedule. */
function unsplitIfKnown(card: IncomingCard, stored: Stored): IncomingCard {
  if (card.split === undefined) return card;
  const { whole, laterParts } = card.split;
  const isStored = (identity: string): boolean => stored.has(firstKeyOf(identity));
  const isWhole = [whole.identity, ...(whole.formerIdentities ?? [])].some(isStored) && !laterParts.some(isStored);
  return isWhole ? whole : card;
}

/** `backs` has the indexes of the cards that have become the back of the card before them. */
export function reconcileReversedCards<Card extends KeyedCard>(
  keyed: readonly Card[],
  stored: Stored,
): { readonly cards: readonly Card[]; readonly backs: readonly number[] } {
  const cards: Card[] = [];
  const backs: number[] = [];
  for (const [at, given] of keyed.entries()) {
    if (given.index === backs.at(-1)) continue;
    const next = keyed[at + 1];
    const card = withKnownBack(given.card, next?.card, stored.get(given.key), stored);
    if (next && card.text.isReversed && !given.card.text.isReversed) backs.push(next.index);
    cards.push(card === given.card ? given : { ...given, card });
  }
  return { cards, backs };
}

/**
 * If the learner has a note as one reversed text, and its second template does not mirror the first, that template must
 * not become a new text, because the card that asks in reverse would go, and its schedule with it. Likewise, a
 * note that they have as two texts stays two.
 */
function withKnownBack(
  card: IncomingCard,
  next: IncomingCard | undefined,
  row: WritingRow | undefined,
  stored: Stored,
): IncomingCard {
  if (card.backIdentity !== undefined && stored.has(firstKeyOf(card.backIdentity))) {
    const schedules = (card.schedules ?? []).filter(({ part }) => part !== 'back');
    return { ...card, text: { ...card.text, isReversed: false }, schedules };
  }
  if (next?.backOf !== card.identity || !row || !writingToCardText({ ...row, deletions: [] }).isReversed) return card;
  if (stored.has(firstKeyOf(next.identity))) return card;
  const ofBack = (next.schedules ?? []).map((schedule) => ({ ...schedule, part: 'back' as const }));
  return { ...card, text: { ...card.text, isReversed: true }, schedules: [...(card.schedules ?? []), ...ofBack] };
}

/** Until release 1.0.0d, the export of all cards had a row for each side or gap of a text. Returns the key of that text, or ''. */
const keyOfWhole = (guid: string): string =>
  guid.startsWith(OWN_CARD_GUID_PREFIX)
    ? (/^([^.]+)\.(?:front|back|\d+)$/.exec(guid.slice(OWN_CARD_GUID_PREFIX.length))?.[1] ?? '')
    : '';
