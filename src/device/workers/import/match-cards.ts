/**
 * Matches each row of a file to a stored card text (`card-keys.ts` explains the terms). A row matches a card from any
 * import if it has the same ID, or the same question and answer. The question alone is only enough within the import
 * that the file is a newer version of, and the same goes for an ID that several decks use.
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
  /** How the row was matched: by ID, by question and answer (`text`), or by question alone. Absent for a new card. */
  readonly foundBy?: 'id' | 'text' | 'question';
  /** The key that the row would have had as a new card. Only set if it matched a card with a different identity. */
  readonly keyIfNew?: string;
}

/** The rows that share an identity, or a former identity, and the stored card texts that they could match. */
interface IdentityGroup extends IdentityCandidates {
  readonly rows: readonly FileRow[];
  /**
   * True if other rows have the same question with a different number in front. The identity then only reflects the
   * row's position in the file.
   */
  readonly isNumbered: () => boolean;
}

export interface CardMatchResult {
  readonly cards: readonly MatchedCard[];
  readonly groups: readonly IdentityGroup[];
  /** The keys of all stored card texts that appear in the file, whole or in parts. */
  readonly inFile: ReadonlySet<string>;
}

interface MatchState {
  readonly existing: ExistingCards;
  /** The matches so far, by row index. */
  readonly matchesByIndex: Map<number, Pick<MatchedCard, 'key' | 'foundBy'>>;
  /** The keys of the stored card texts that appear in the file, as far as we've matched it. */
  readonly inFile: Set<string>;
  /**
   * Await this for each row or card text. It periodically yields to the event loop, so that the page stays responsive.
   */
  readonly step: () => Promise<void> | undefined;
}

/**
 * Matches rows in three passes: by identity, by former identity, and then by content alone. Rows that are left get a
 * new key. Matching by question alone happens later, in `matchChangedCards`.
 *
 * `isAnotherDeck` means the learner has said that the file doesn't update any import, so an ID alone isn't a match.
 */
export async function matchCards(
  file: FileRows,
  existing: ExistingCards,
  imports: ImportsRow,
  isAnotherDeck: boolean,
  pause: YieldWithProgress,
): Promise<CardMatchResult> {
  let stepCount = 0;
  const step = () => (++stepCount % 500 === 0 ? pause(0) : undefined);
  const state: MatchState = { existing, matchesByIndex: new Map(), inFile: new Set(file.partialMatchKeys), step };
  const rowsByIdentity = groupBy(file.rows, ({ card }) => card.identity);
  const groups = await buildIdentityGroups(rowsByIdentity, imports, state);
  await matchByIdentity(groups, isAnotherDeck ? [] : selectGroupsWithReliableIds(groups, existing), state);
  const unmatchedRows = file.rows.filter(({ index }) => !state.matchesByIndex.has(index));
  const formerGroups = await buildIdentityGroups(groupByFormerIdentity(file.rows, unmatchedRows), imports, state);
  for (const group of formerGroups) await matchByContent(group, SAME_IDENTITY_STRATEGIES, state);

  // Compare the remaining rows with every imported card. Rows from Quorum's own export are excluded: they keep their
  // keys, so that a card is the same one on every device.
  const leftoverRows = unmatchedRows.filter(
    ({ index, card }) => !state.matchesByIndex.has(index) && !parseExportedKey(card.identity),
  );
  const importedKeys = [...existing.stored.values()].filter(findImportLabel).map(({ key }) => key);
  await matchByContent(
    { rows: leftoverRows, derivedKeys: importedKeys, pairedKeys: [] },
    ANY_IDENTITY_STRATEGIES,
    state,
  );

  const leftoverRowSet = new Set(leftoverRows);
  // Leftover rows need a key even if they've just been matched, because it becomes their `keyIfNew`.
  const needsKey = (row: FileRow): boolean => leftoverRowSet.has(row) || !state.matchesByIndex.has(row.index);
  const newKeys = await assignNewKeys(rowsByIdentity, groups, needsKey, state);
  const cards = file.rows.map((row): MatchedCard => {
    const match = state.matchesByIndex.get(row.index);
    const key = newKeys.get(row.index) ?? '';
    return { ...row, key, ...match, ...(match && leftoverRowSet.has(row) && { keyIfNew: key }) };
  });
  return { cards, groups: [...groups, ...formerGroups], inFile: state.inFile };
}

type RowsByIdentity = ReadonlyMap<string, readonly FileRow[]>;

/**
 * Groups rows by former identity, such as the one that a row would have had in a text export without GUIDs. Only the
 * former identities of `unmatchedRows` get a group, but each group includes every row with that identity, because that
 * shows whether a question is repeated.
 */
function groupByFormerIdentity(rows: readonly FileRow[], unmatchedRows: readonly FileRow[]): RowsByIdentity {
  const getFormerIdentities = ({ card }: FileRow): readonly string[] => card.formerIdentities ?? [];
  const rowsByIdentity = new Map(
    unmatchedRows.flatMap(getFormerIdentities).map((identity): [string, FileRow[]] => [identity, []]),
  );
  for (const row of rows) for (const identity of getFormerIdentities(row)) rowsByIdentity.get(identity)?.push(row);
  return rowsByIdentity;
}

/** Builds a group for each identity that has at least one stored card text as a candidate. */
async function buildIdentityGroups(
  rowsByIdentity: RowsByIdentity,
  imports: ImportsRow,
  state: MatchState,
): Promise<IdentityGroup[]> {
  const { writings, stored } = state.existing;
  if (stored.size === 0) return [];
  const findCandidates = createCandidateFinder(writings, stored, imports);
  // An identity without a GUID has the question on its second line. Its stem is the identity without the question's
  // number, so "1. What is X?" and "2. What is X?" have the same stem.
  const getStem = (identity: string): string =>
    identity.replace(/\n.*/, (line) => `\n${stripLeadingNumber(line.slice(1))}`);
  // Built lazily, because it's only needed for rows that have changed.
  let identitiesByStem: ReadonlyMap<string, readonly string[]> | undefined;
  const hasSharedStem = (identity: string): boolean =>
    (identitiesByStem ??= groupBy(rowsByIdentity.keys(), getStem)).get(getStem(identity))?.length !== 1;
  const groups: IdentityGroup[] = [];
  for (const [identity, rows] of rowsByIdentity) {
    await state.step();
    const { derivedKeys, pairedKeys } = findCandidates(identity, rows.length);
    if (derivedKeys.length + pairedKeys.length === 0) continue;
    groups.push({ rows, derivedKeys, pairedKeys, isNumbered: () => hasSharedStem(identity) });
  }
  return groups;
}

/** Records the row's match, and marks the card text as present in the file so that no other row claims it. */
function recordMatch(
  { matchesByIndex, inFile }: MatchState,
  { index }: FileRow,
  key: string,
  foundBy: 'id' | 'text',
): void {
  matchesByIndex.set(index, { key, foundBy });
  inFile.add(key);
}

/**
 * Returns the groups that can be matched by ID. If two decks have used even one of the file's IDs (for example, because
 * both just number their rows), any of its IDs could belong to the other deck, so none are returned.
 */
function selectGroupsWithReliableIds(
  groups: readonly IdentityGroup[],
  existing: ExistingCards,
): readonly IdentityGroup[] {
  const groupsWithIds = groups.filter(({ rows }) => rows.every(({ card }) => card.hasId));
  // More stored card texts than rows with this ID means that another deck has used it too.
  const isIdReused = ({ rows, derivedKeys }: IdentityGroup): boolean =>
    !parseExportedKey(rows[0]?.card.identity ?? '') &&
    derivedKeys.filter((key) => !wasRemovedWithImport(key, existing)).length > rows.length;
  return groupsWithIds.some(isIdReused) ? [] : groupsWithIds;
}

/** Matches rows to the card texts in their own group. Only `groupsWithIds` may be matched by ID alone. */
async function matchByIdentity(
  groups: readonly IdentityGroup[],
  groupsWithIds: readonly IdentityGroup[],
  state: MatchState,
): Promise<void> {
  // First match the IDs that belong to exactly one row and one card text, so that no other row can claim that text.
  for (const { rows, derivedKeys, pairedKeys } of groupsWithIds) {
    const [row] = rows;
    const [key] = derivedKeys;
    if (row && key && rows.length === 1 && derivedKeys.length + pairedKeys.length === 1) {
      recordMatch(state, row, key, 'id');
    }
  }
  for (const group of groups) await matchByContent(group, SAME_IDENTITY_STRATEGIES, state);
  const isUnmatched = ({ index }: FileRow): boolean => !state.matchesByIndex.has(index);
  // The rows that are left have changed, but their ID can still identify them.
  for (const group of groupsWithIds.filter(({ pairedKeys }) => pairedKeys.length === 0)) {
    for (const [row, key] of matchChangedRows(group, group.derivedKeys, isUnmatched, state)) {
      recordMatch(state, row, key, 'id');
    }
  }
}

/** A way to compare rows with stored card texts. They match if the row's signature is one of the text's signatures. */
interface MatchStrategy {
  /** Returns the row's signature, or `undefined` if this strategy doesn't apply to the row. */
  readonly getRowSignature: (row: FileRow) => string | undefined;
  /** Returns the signatures of the stored card text with this key. */
  readonly getTextSignatures: (key: string, existing: ExistingCards) => readonly string[];
}

/** Strategies that apply whatever the row's identity, strictest first. */
const ANY_IDENTITY_STRATEGIES: readonly MatchStrategy[] = [
  { getRowSignature: ({ card }) => computeTextChecksums(card.text), getTextSignatures: getLastImportedChecksums },
  {
    getRowSignature: ({ card }) => getComparisonKey(card.text),
    getTextSignatures: (key, existing) => listTextVersions(key, existing).map(getComparisonKey),
  },
];

export const hasImages = ({ prompt, answer }: ComparableText): boolean =>
  findImageIds(`${prompt} ${answer}`).length > 0;

/** If the identity matches, we also allow for the row or the stored card having come without its images. */
const SAME_IDENTITY_STRATEGIES: readonly MatchStrategy[] = [
  ...ANY_IDENTITY_STRATEGIES,
  {
    getRowSignature: ({ card }) => (card.lacksPictures ? getComparisonKeyWithoutImages(card.text) : undefined),
    getTextSignatures: (key, existing) => listTextVersions(key, existing).map(getComparisonKeyWithoutImages),
  },
  {
    getRowSignature: ({ card }) => (hasImages(card.text) ? getComparisonKeyWithoutImages(card.text) : undefined),
    getTextSignatures: (key, existing) =>
      listTextVersions(key, existing).flatMap((text) => (hasImages(text) ? [] : getComparisonKeyWithoutImages(text))),
  },
];

/** Matches unmatched rows to candidate card texts with the same question and answer, trying each strategy in turn. */
async function matchByContent(
  { rows, derivedKeys, pairedKeys }: Omit<IdentityGroup, 'isNumbered'>,
  strategies: readonly MatchStrategy[],
  state: MatchState,
): Promise<void> {
  const { existing, matchesByIndex, inFile, step } = state;
  for (const { getRowSignature, getTextSignatures } of strategies) {
    const unmatchedKeys = [...derivedKeys, ...pairedKeys].filter((key) => !inFile.has(key));
    if (unmatchedKeys.length === 0) return;
    const rowsBySignature = new Map<string | undefined, FileRow[]>();
    // Reversed, so that `pop` returns the rows in file order.
    for (const row of rows.filter(({ index }) => !matchesByIndex.has(index)).reverse()) {
      await step();
      const signature = getRowSignature(row);
      // Append the row to its signature's list, or start the list if there isn't one.
      if (signature !== undefined && !rowsBySignature.get(signature)?.push(row)) rowsBySignature.set(signature, [row]);
    }
    if (rowsBySignature.size === 0) continue;
    for (const key of sortByMatchPreference(unmatchedKeys, new Set(pairedKeys), existing)) {
      await step();
      const signature = getTextSignatures(key, existing).find(
        (textSignature) => rowsBySignature.get(textSignature)?.length,
      );
      const row = rowsBySignature.get(signature)?.pop();
      if (row) recordMatch(state, row, key, 'text');
    }
  }
}

/** Returns a new key for each row that `needsKey`, by row index. */
async function assignNewKeys(
  rowsByIdentity: RowsByIdentity,
  groups: readonly IdentityGroup[],
  needsKey: (row: FileRow) => boolean,
  { existing, step }: MatchState,
): Promise<ReadonlyMap<number, string>> {
  const takenIdentities = new Set(
    groups.filter(({ derivedKeys }) => derivedKeys.length > 0).map(({ rows }) => rows[0]?.card.identity),
  );
  const keysByIndex = new Map<number, string>();
  const assignedKeys = new Set<string>();
  const isTaken = (key: string): boolean => existing.stored.has(key) || assignedKeys.has(key);
  for (const [identity, rows] of rowsByIdentity) {
    for (const [occurrence, row] of rows.entries()) {
      if (!needsKey(row)) continue;
      await step();
      const hasCollision = takenIdentities.has(identity);
      const key = hasCollision ? computeCollisionKey(row.card, isTaken) : computeNumberedKey(identity, occurrence);
      keysByIndex.set(row.index, key);
      assignedKeys.add(key);
    }
  }
  return keysByIndex;
}

/**
 * Matches rows whose content has changed to the card texts of one import (`importKeys`) that have the same identity,
 * which usually means the same question. Returns the keys by row index. Such a match takes priority over an identical
 * card in another import, because it has the schedule that the learner has built up for that row.
 */
export function matchChangedCards(
  { cards, groups, inFile }: CardMatchResult,
  importKeys: ReadonlySet<string>,
  existing: ExistingCards,
): ReadonlyMap<number, string> {
  const settledIndexes = new Set(
    cards.filter(({ key, foundBy }) => foundBy === 'id' || importKeys.has(key)).map(({ index }) => index),
  );
  const isUnmatched = ({ index }: FileRow): boolean => !settledIndexes.has(index);
  const keysByRowIndex = new Map<number, string>();
  for (const group of groups) {
    const keys = [...group.derivedKeys, ...group.pairedKeys].filter((key) => importKeys.has(key));
    for (const [{ index }, key] of matchChangedRows(group, keys, isUnmatched, { existing, inFile })) {
      if (!keysByRowIndex.has(index)) keysByRowIndex.set(index, key);
    }
  }
  // A card text that has been paired has several identities, so two rows may claim it. In that case, neither gets it.
  const claimsByKey = groupBy(keysByRowIndex, ([, key]) => key);
  return new Map([...keysByRowIndex].filter(([, key]) => claimsByKey.get(key)?.length === 1));
}

type RowAndKey = readonly [FileRow, string];

/**
 * Matches a group's unmatched rows to those `keys` that haven't been found in the file yet, even though their content
 * differs. A row's position in the file is never used.
 */
function matchChangedRows(
  { rows, pairedKeys, isNumbered }: IdentityGroup,
  keys: readonly string[],
  isUnmatched: (row: FileRow) => boolean,
  { existing, inFile }: { readonly existing: ExistingCards; readonly inFile: ReadonlySet<string> },
): readonly RowAndKey[] {
  const unmatchedRows = rows.filter(isUnmatched);
  if (unmatchedRows.length === 0) return [];
  const getLastText = (key: string): ComparableText => getLastImportedText(key, existing);
  const rankedKeys = sortByMatchPreference(keys, new Set(pairedKeys), existing);
  const duplicateSets =
    rankedKeys.length < 2 ? [rankedKeys] : groupBy(rankedKeys, (key) => getComparisonKey(getLastText(key))).values();
  // Keep one key from each set of duplicates, preferably one that's already matched.
  const distinctKeys = [...duplicateSets].flatMap(
    (duplicates) => duplicates.find((key) => inFile.has(key)) ?? duplicates.slice(0, 1),
  );
  const unmatchedKeys = distinctKeys.filter((key) => !inFile.has(key));
  const [firstRow] = unmatchedRows;
  const [firstKey] = unmatchedKeys;
  if (!firstRow || !firstKey) return [];
  // One row and one card text belong together, unless their shared identity only reflects a position.
  if (rows.length === 1 && distinctKeys.length === 1 && !isNumbered()) return [[firstRow, firstKey]];

  // Otherwise we need more evidence. In order of priority: the row's text as an earlier release parsed it, the same
  // answer, the same text up to where an old parser stopped, or the same question. Each row and key is used only once.
  const keyByText = new Map(unmatchedKeys.map((key) => [getComparisonKey(getLastText(key)), key]));
  const byFormerText = unmatchedRows.flatMap((row): RowAndKey[] => {
    const key = row.card.formerText && keyByText.get(getComparisonKey(row.card.formerText));
    return key ? [[row, key]] : [];
  });
  const byAnswer = findUniqueMatches(normaliseAnswer, unmatchedRows, unmatchedKeys, getLastText);
  const byLegacyParse = findUniqueMatches(toLegacyComparisonKey, unmatchedRows, unmatchedKeys, getLastText).filter(
    ([{ card }, key]) => extendsStoredText(card.text, getLastText(key)),
  );
  // An identity ignores images, so questions with the same identity can still differ.
  const byQuestion = isNumbered() ? [] : findUniqueMatches(normaliseQuestion, rows, distinctKeys, getLastText);
  const matches = [] as RowAndKey[];
  const claimedRowsAndKeys = new Set<FileRow | string>();
  for (const [row, key] of [...byFormerText, ...byAnswer, ...byLegacyParse, ...byQuestion]) {
    if (!isUnmatched(row) || inFile.has(key) || claimedRowsAndKeys.has(row) || claimedRowsAndKeys.has(key)) continue;
    matches.push([row, key]);
    claimedRowsAndKeys.add(row).add(key);
  }
  return matches;
}

/** Pairs a row with a card text if they have the same signature, and no other row or card text does. */
function findUniqueMatches(
  getSignature: (text: ComparableText) => string,
  rows: readonly FileRow[],
  keys: readonly string[],
  getLastText: (key: string) => ComparableText,
): readonly RowAndKey[] {
  const keysBySignature = groupBy(keys, (key) => getSignature(getLastText(key)));
  return [...groupBy(rows, ({ card }) => getSignature(card.text))].flatMap(([signature, [row, otherRow]]) => {
    const [key, otherKey] = keysBySignature.get(signature) ?? [];
    return row && key && !otherRow && !otherKey ? [[row, key] as const] : [];
  });
}
