/**
 * Finds the stored text that each row of a file is. In any import, that takes the same id, or the same question with the
 * same answer. The question alone only counts within the import that the file is a newer version of, and so does an id
 * that several decks use.
 */
import { groupBy } from '#base/group-by.ts';
import type { YieldWithProgress } from '#study/card-files/limits.ts';
import { findImageIds } from '#content/own-cards/card-images.ts';
import { findImportLabel } from '#study/progress/decks/imports.ts';
import type { ImportsRow } from '#study/progress/projections/rows.ts';
import {
  normaliseAnswer,
  normaliseQuestion,
  getComparisonKey,
  getComparisonKeyWithoutImages,
  stripLeadingNumber,
  type ComparableText,
} from './normalise-text.ts';
import {
  computeCollisionKey,
  parseExportedKey,
  type FileRow,
  type FileRows,
  type KeyedCard,
  createCandidateFinder,
  type IdentityCandidates,
  computeNumberedKey,
} from './card-keys.ts';
import { extendsStoredText, toLegacyComparisonKey } from './legacy-parse-match.ts';
import type { ExistingCards } from './plan-text.ts';
import {
  sortByMatchPreference,
  computeTextChecksums,
  wasRemovedWithImport,
  getLastImportedChecksums,
  getLastImportedText,
  listTextVersions,
} from './stored-texts.ts';

export interface MatchedCard extends KeyedCard {
  /** What its stored text was found by. A new card has none. */
  readonly foundBy?: 'id' | 'text' | 'question';
  /** The key that the row would have by itself, if its text was found under another identity. */
  readonly ownKey?: string;
}

/** The rows that have one identity, or had it in a text export without guids, and the texts that have it. */
interface Group extends IdentityCandidates {
  readonly rows: readonly FileRow[];
  /** Whether other rows ask the same with another number before it, so that the identity only gives a place in the file. */
  readonly isNumbered: () => boolean;
}

export interface CardMatchResult {
  readonly cards: readonly MatchedCard[];
  readonly groups: readonly Group[];
  /** The keys of all stored texts that the file has, as a whole or in parts. */
  readonly inFile: ReadonlySet<string>;
}

/** The matches so far, by the index of each row. */
interface Search {
  readonly known: ExistingCards;
  readonly found: Map<number, Pick<MatchedCard, 'key' | 'foundBy'>>;
  readonly inFile: Set<string>;
  /** Is called for each row or text, and lets the page respond now and then. */
  readonly step: () => Promise<void> | undefined;
}

/** With `isAnotherDeck`, the learner has said that the file continues no import, so an id alone matches nothing. */
export async function matchCards(
  file: FileRows,
  known: ExistingCards,
  imports: ImportsRow,
  isAnotherDeck: boolean,
  pause: YieldWithProgress,
): Promise<CardMatchResult> {
  let steps = 0;
  const step = () => (++steps % 500 === 0 ? pause(0) : undefined);
  const search: Search = { known, found: new Map(), inFile: new Set(file.partialMatchKeys), step };
  const byIdentity = groupBy(file.rows, ({ card }) => card.identity);
  const groups = await groupsOf(byIdentity, imports, search);
  await findByIdentity(groups, isAnotherDeck ? [] : groupsWithOwnIds(groups, known), search);
  const unfound = file.rows.filter(({ index }) => !search.found.has(index));
  const formerGroups = await groupsOf(byFormerIdentity(file.rows, unfound), imports, search);
  for (const group of formerGroups) await findSame(group, withOneIdentity, search);

  // Quorum's own export keeps its keys, so that a card is the same one on every device.
  const strangers = unfound.filter(({ index, card }) => !search.found.has(index) && !parseExportedKey(card.identity));
  const imported = [...known.stored.values()].filter(findImportLabel).map(({ key }) => key);
  await findSame({ rows: strangers, own: imported, paired: [] }, inAnyPlace, search);

  const isStranger = new Set(strangers);
  const needsKey = (row: FileRow): boolean => isStranger.has(row) || !search.found.has(row.index);
  const newKeys = await newKeysOf(byIdentity, groups, needsKey, search);
  const cards = file.rows.map((row): MatchedCard => {
    const match = search.found.get(row.index);
    const key = newKeys.get(row.index) ?? '';
    return { ...row, key, ...match, ...(match && isStranger.has(row) && { ownKey: key }) };
  });
  return { cards, groups: [...groups, ...formerGroups], inFile: search.inFile };
}

type RowsByIdentity = ReadonlyMap<string, readonly FileRow[]>;

/** Only the identities of `unfound` matter, but all rows count, because they show whether a question is repeated. */
function byFormerIdentity(rows: readonly FileRow[], unfound: readonly FileRow[]): RowsByIdentity {
  const formerOf = ({ card }: FileRow): readonly string[] => card.formerIdentities ?? [];
  const grouped = new Map(unfound.flatMap(formerOf).map((identity): [string, FileRow[]] => [identity, []]));
  for (const row of rows) for (const identity of formerOf(row)) grouped.get(identity)?.push(row);
  return grouped;
}

/** Leaves out the identities that no stored text has. */
async function groupsOf(rowsByIdentity: RowsByIdentity, imports: ImportsRow, search: Search): Promise<Group[]> {
  const { writings, stored } = search.known;
  if (stored.size === 0) return [];
  const namesakesOf = createCandidateFinder(writings, stored, imports);
  const stemOf = (identity: string): string =>
    identity.replace(/\n.*/, (line) => `\n${stripLeadingNumber(line.slice(1))}`);
  // Only rows that have changed need this.
  let byStem: ReadonlyMap<string, readonly string[]> | undefined;
  const sharesStem = (identity: string): boolean =>
    (byStem ??= groupBy(rowsByIdentity.keys(), stemOf)).get(stemOf(identity))?.length !== 1;
  const groups: Group[] = [];
  for (const [identity, rows] of rowsByIdentity) {
    await search.step();
    const { own, paired } = namesakesOf(identity, rows.length);
    if (own.length + paired.length === 0) continue;
    groups.push({ rows, own, paired, isNumbered: () => sharesStem(identity) });
  }
  return groups;
}

function take({ found, inFile }: Search, { index }: FileRow, key: string, foundBy: 'id' | 'text'): void {
  found.set(index, { key, foundBy });
  inFile.add(key);
}

/** Once two decks have used one of a file's ids, as when both number their rows, any of its ids may be the other deck's. */
function groupsWithOwnIds(groups: readonly Group[], known: ExistingCards): readonly Group[] {
  const withIds = groups.filter(({ rows }) => rows.every(({ card }) => card.hasId));
  const isUsedTwice = ({ rows, own }: Group): boolean =>
    !parseExportedKey(rows[0]?.card.identity ?? '') &&
    own.filter((key) => !wasRemovedWithImport(key, known)).length > rows.length;
  return withIds.some(isUsedTwice) ? [] : withIds;
}

async function findByIdentity(groups: readonly Group[], withIds: readonly Group[], search: Search): Promise<void> {
  // An id that only one row and one text have comes first, so that no other row takes its text.
  for (const { rows, own, paired } of withIds) {
    const [row] = rows;
    const [key] = own;
    if (row && key && rows.length === 1 && own.length + paired.length === 1) take(search, row, key, 'id');
  }
  for (const group of groups) await findSame(group, withOneIdentity, search);
  const isOpen = ({ index }: FileRow): boolean => !search.found.has(index);
  for (const group of withIds.filter(({ paired }) => paired.length === 0)) {
    for (const [row, key] of changedIn(group, group.own, isOpen, search)) take(search, row, key, 'id');
  }
}

interface Likeness {
  /** Is missing for a row that cannot be compared in this way. */
  readonly ofRow: (row: FileRow) => string | undefined;
  readonly ofText: (key: string, known: ExistingCards) => readonly string[];
}

/** The ways in which a row can be the same card as a text, the strictest first. */
const inAnyPlace: readonly Likeness[] = [
  { ofRow: ({ card }) => computeTextChecksums(card.text), ofText: getLastImportedChecksums },
  {
    ofRow: ({ card }) => getComparisonKey(card.text),
    ofText: (key, known) => listTextVersions(key, known).map(getComparisonKey),
  },
];

export const hasImages = ({ prompt, answer }: ComparableText): boolean =>
  findImageIds(`${prompt} ${answer}`).length > 0;

/** Either the row or the text may have come without its pictures. */
const withOneIdentity: readonly Likeness[] = [
  ...inAnyPlace,
  {
    ofRow: ({ card }) => (card.lacksPictures ? getComparisonKeyWithoutImages(card.text) : undefined),
    ofText: (key, known) => listTextVersions(key, known).map(getComparisonKeyWithoutImages),
  },
  {
    ofRow: ({ card }) => (hasImages(card.text) ? getComparisonKeyWithoutImages(card.text) : undefined),
    ofText: (key, known) =>
      listTextVersions(key, known).flatMap((text) => (hasImages(text) ? [] : getComparisonKeyWithoutImages(text))),
  },
];

/** Gives each row that is still open one of these texts, if it has the same question and the same answer. */
async function findSame(
  { rows, own, paired }: Omit<Group, 'isNumbered'>,
  likenesses: readonly Likeness[],
  search: Search,
): Promise<void> {
  const { known, found, inFile, step } = search;
  for (const { ofRow, ofText } of likenesses) {
    const free = [...own, ...paired].filter((key) => !inFile.has(key));
    if (free.length === 0) return;
    const waiting = new Map<string | undefined, FileRow[]>();
    for (const row of rows.filter(({ index }) => !found.has(index)).reverse()) {
      await step();
      const said = ofRow(row);
      if (said !== undefined && !waiting.get(said)?.push(row)) waiting.set(said, [row]);
    }
    if (waiting.size === 0) continue;
    for (const key of sortByMatchPreference(free, new Set(paired), known)) {
      await step();
      const said = ofText(key, known).find((each) => waiting.get(each)?.length);
      const row = waiting.get(said)?.pop();
      if (row) take(search, row, key, 'text');
    }
  }
}

/** The key that each row gets if it is a new card. */
async function newKeysOf(
  rowsByIdentity: RowsByIdentity,
  groups: readonly Group[],
  needsKey: (row: FileRow) => boolean,
  { known, step }: Search,
): Promise<ReadonlyMap<number, string>> {
  const takenIdentities = new Set(groups.filter(({ own }) => own.length > 0).map(({ rows }) => rows[0]?.card.identity));
  const keys = new Map<number, string>();
  const given = new Set<string>();
  const isTaken = (key: string): boolean => known.stored.has(key) || given.has(key);
  for (const [identity, rows] of rowsByIdentity) {
    for (const [number, row] of rows.entries()) {
      if (!needsKey(row)) continue;
      await step();
      const collides = takenIdentities.has(identity);
      const key = collides ? computeCollisionKey(row.card, isTaken) : computeNumberedKey(identity, number);
      keys.set(row.index, key);
      given.add(key);
    }
  }
  return keys;
}

/**
 * The texts of an import whose question the file still has, by the index of each row. Such a text comes before one with the
 * row's very words in another import, because it has the schedule that the learner has earned for that row.
 */
export function matchChangedCards(
  { cards, groups, inFile }: CardMatchResult,
  held: ReadonlySet<string>,
  known: ExistingCards,
): ReadonlyMap<number, string> {
  const settled = new Set(
    cards.filter(({ key, foundBy }) => foundBy === 'id' || held.has(key)).map(({ index }) => index),
  );
  const isOpen = ({ index }: FileRow): boolean => !settled.has(index);
  const keyByRow = new Map<number, string>();
  for (const group of groups) {
    const keys = [...group.own, ...group.paired].filter((key) => held.has(key));
    for (const [{ index }, key] of changedIn(group, keys, isOpen, { known, inFile })) {
      if (!keyByRow.has(index)) keyByRow.set(index, key);
    }
  }
  // A text has several identities once it has been paired, so two rows may want it.
  const rowsByKey = groupBy(keyByRow, ([, key]) => key);
  return new Map([...keyByRow].filter(([, key]) => rowsByKey.get(key)?.length === 1));
}

type RowAndKey = readonly [FileRow, string];

/** Matches the open rows of a group with those of these texts that the file does not have yet. It never goes by position. */
function changedIn(
  { rows, paired, isNumbered }: Group,
  keys: readonly string[],
  isOpen: (row: FileRow) => boolean,
  { known, inFile }: { readonly known: ExistingCards; readonly inFile: ReadonlySet<string> },
): readonly RowAndKey[] {
  const open = rows.filter(isOpen);
  if (open.length === 0) return [];
  const lastOf = (key: string): ComparableText => getLastImportedText(key, known);
  const preferred = sortByMatchPreference(keys, new Set(paired), known);
  const duplicates =
    preferred.length < 2 ? [preferred] : groupBy(preferred, (key) => getComparisonKey(lastOf(key))).values();
  const texts = [...duplicates].flatMap((same) => same.find((key) => inFile.has(key)) ?? same.slice(0, 1));
  const free = texts.filter((key) => !inFile.has(key));
  const [firstRow] = open;
  const [firstKey] = free;
  if (!firstRow || !firstKey) return [];
  if (rows.length === 1 && texts.length === 1 && !isNumbered()) return [[firstRow, firstKey]];

  const keyByText = new Map(free.map((key) => [getComparisonKey(lastOf(key)), key]));
  const byFormerText = open.flatMap((row): RowAndKey[] => {
    const key = row.card.formerText && keyByText.get(getComparisonKey(row.card.formerText));
    return key ? [[row, key]] : [];
  });
  const byAnswer = onlyOnesWith(normaliseAnswer, open, free, lastOf);
  const misread = onlyOnesWith(toLegacyComparisonKey, open, free, lastOf).filter(([{ card }, key]) =>
    extendsStoredText(card.text, lastOf(key)),
  );
  // An identity leaves out pictures, so questions that share it may still differ.
  const byQuestion = isNumbered() ? [] : onlyOnesWith(normaliseQuestion, rows, texts, lastOf);
  const matches = [] as RowAndKey[];
  const taken = new Set<FileRow | string>();
  for (const [row, key] of [...byFormerText, ...byAnswer, ...misread, ...byQuestion]) {
    if (!isOpen(row) || inFile.has(key) || taken.has(row) || taken.has(key)) continue;
    matches.push([row, key]);
    taken.add(row).add(key);
  }
  return matches;
}

/** The rows and texts that have the same side, if no other row or text has it. */
function onlyOnesWith(
  sideOf: (text: ComparableText) => string,
  rows: readonly FileRow[],
  keys: readonly string[],
  lastOf: (key: string) => ComparableText,
): readonly RowAndKey[] {
  const keysBySide = groupBy(keys, (key) => sideOf(lastOf(key)));
  return [...groupBy(rows, ({ card }) => sideOf(card.text))].flatMap(([side, [row, otherRow]]) => {
    const [key, otherKey] = keysBySide.get(side) ?? [];
    return row && key && !otherRow && !otherKey ? [[row, key] as const] : [];
  });
}
