/** Works out what an import would do to each of the learner's cards. It reads no files and writes nothing. */
import { computeChecksum } from '#base/checksum.ts';
import { ok, type Result } from '#base/result.ts';
import type { IncomingCard } from '#study/card-files/file-card.ts';
import type { YieldWithProgress } from '#study/card-files/limits.ts';
import { ownCardId } from '#content/own-cards/own-card-id.ts';
import { type CardText, listCardVariants } from '#content/own-cards/own-card.ts';
import { resolveDeckName, getStoredDeckName, suggestDeckName } from '#study/progress/decks/deck-naming.ts';
import {
  listCurrentDeckNames,
  type DeckImport,
  formatImportLabel,
  buildDeckImports,
  selectImportsWithCards,
  findImportLabel,
  parseImportLabelName,
  PASTED_IMPORT_NAME,
} from '#study/progress/decks/imports.ts';
import { writingToCardText } from '#study/progress/decks/own-card-fields.ts';
import { hasWritingContent } from '#study/progress/writing/writing.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import type { LogReader } from '#device/storage/log-reader.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { classifyFileRows, reconcileReversedCards } from './card-keys.ts';
import { type PreviousImportGuess, guessPreviousImport } from './guess-previous-import.ts';
import { getLastImportedRow } from './import-history.ts';
import { keepTagsAndReversal } from './import-merge.ts';
import { readExistingCards } from './existing-cards.ts';
import { hasImages, matchCards, type MatchedCard, type CardMatchResult } from './match-cards.ts';
import { diffAgainstImport, type RewordedPair, type ImportVersionDiff } from './newer-version.ts';
import { type ExistingCards, type PlannedText, planText, type UnmatchedText } from './plan-text.ts';
import { getLastImportedText } from './stored-texts.ts';

export interface ImportContext {
  /** The name of the file, or `PASTED`. */
  readonly name: string;
  /** What the file calls its deck. An update ignores this, because the deck already has a name. */
  readonly declaredName?: string | undefined;
  readonly now: Instant;
  /** The version of every text that it writes. */
  readonly version: string;
  /** The id of the import that the learner says the file continues, or empty for none. Without it, we guess. */
  readonly continues?: string | undefined;
  /** The id of the import whose Update has led here. That counts as the learner's word, unless no card matches. */
  readonly updates?: string | undefined;
}

/** An import that the file may continue, and what that would mean. */
export interface PossibleUpdate
  extends Pick<DeckImport, 'id'>, Pick<ImportVersionDiff, 'changedById' | 'lacking' | 'hasMatch'> {
  readonly deckName: string;
  /** How many texts only the learner's word would change, because they have a row's identity or look reworded. */
  readonly changed: number;
  readonly reworded: number;
  readonly hasIds: boolean;
  /** Whether the import has to wait for the learner's answer. */
  readonly needsAnswer: boolean;
}

export interface ImportPlan {
  readonly version: string;
  /** The import that the file continues or begins. */
  readonly import: Pick<DeckImport, 'id' | 'label' | 'names'>;
  /** What its deck will be called. The learner can change this in the preview. */
  readonly deckName: string;
  /** What its deck would be called if the import stored no name. */
  readonly impliedName: string;
  /** The name that its deck has so far, unless it is new. */
  readonly continuedName?: string;
  /** The keys of the planned texts that it does not hold yet. It never holds a text that was written by hand. */
  readonly holds: readonly string[];
  /** The keys of the texts that it leaves to the other imports that hold them. */
  readonly releases?: readonly string[];
  readonly texts: readonly PlannedText[];
  /** The indexes of incoming cards that are left out, because they repeat an earlier one exactly or are too long. */
  readonly repeated: readonly number[];
  readonly tooLong: readonly number[];
  /** The indexes of those that are left out because they are one side or gap of a text that the learner has or had. */
  readonly known: readonly number[];
  readonly unmatched: readonly UnmatchedText[];
  /** The ids of the cards that the learner wants to put away. */
  readonly cardsToSuspend?: readonly string[];
  /** Is missing if the learner's word would make no difference, or has been given. */
  readonly doubt?: PossibleUpdate;
}

export async function planImport(
  log: LogReader,
  incoming: readonly IncomingCard[],
  stamp: ImportContext,
  pause: YieldWithProgress,
): Promise<Result<ImportPlan, StorageError>> {
  const read = await readExistingCards(log);
  if (!read.ok) return read;
  const known = read.value;
  const writings = [...known.stored.values()];
  const imports = buildDeckImports(writings, known.importsRow);
  const decks = selectImportsWithCards(imports, writings);
  const file = classifyFileRows(incoming, known.stored);
  const matching = await matchCards(file, known, known.importsRow, stamp.continues === '', pause);
  const guess = guessOf(stamp, matching, imports);
  const newer = guess && (await diffAgainstImport(matching, guess.earlier, imports, known, (part) => pause(part / 2)));
  const { continued, confirmed, doubt } = guess && newer ? decide(stamp, guess, newer, decks) : undecided;

  const { cards, backs } = reconcileReversedCards((confirmed ?? matching).cards, known.stored);
  const label = formatImportLabel(
    stamp.name === PASTED_IMPORT_NAME && continued ? parseImportLabelName(continued.label) : stamp.name,
    stamp.now,
  );
  const ofOthers = new Set(imports.filter((other) => other !== continued).flatMap(({ keys }) => [...keys]));
  const planning = { known, label, ofOthers };
  const { texts, tooLong } = await planTexts(cards, confirmed?.pairs ?? [], planning, (part) => pause((1 + part) / 2));
  const id = continued?.id ?? idOfNewImport(stamp, cards, imports);
  const planned = { id, label, names: listCurrentDeckNames(id, known.importsRow) };
  return ok({
    version: stamp.version,
    import: planned,
    deckName: continued ? suggestDeckName(continued, decks) : suggestDeckName(planned, decks, stamp.declaredName),
    impliedName: getStoredDeckName(planned) ?? resolveDeckName(planned, decks),
    ...(continued && { continuedName: getStoredDeckName(continued) ?? resolveDeckName(continued, decks) }),
    holds: texts.map(({ key }) => key).filter((key) => !continued?.keys.has(key) && !isWrittenByHand(key, known)),
    texts,
    repeated: file.repeated,
    tooLong,
    known: [...file.known, ...backs],
    unmatched: continued && newer ? newer.gone.flatMap((key) => unmatchedText(key, known)) : [],
    ...(doubt && texts.length > 0 && { doubt }),
  });
}

function guessOf(
  stamp: ImportContext,
  matching: CardMatchResult,
  imports: readonly DeckImport[],
): PreviousImportGuess | undefined {
  if (stamp.continues === '') return undefined;
  const earlier = imports.find(({ id }) => id === (stamp.continues ?? stamp.updates));
  return earlier ? { earlier, isLikely: false } : guessPreviousImport(stamp.name, matching, imports);
}

interface Decision {
  /** The import that the file joins. */
  readonly continued?: DeckImport;
  /** Is only given if the learner has said that the file is a newer version. */
  readonly confirmed?: ImportVersionDiff;
  readonly doubt?: PossibleUpdate;
}

const undecided: Decision = {};

function decide(
  { continues, updates }: ImportContext,
  { earlier, isLikely }: PreviousImportGuess,
  newer: ImportVersionDiff,
  decks: readonly DeckImport[],
): Decision {
  const { id } = earlier;
  const { cards, pairs, hasMatch, lacking, changedById, replaced } = newer;
  if (continues === id || (updates === id && hasMatch)) return { continued: earlier, confirmed: newer };
  const changed = [
    ...cards.filter(({ foundBy }) => foundBy === 'question'),
    ...pairs.filter(({ isShared }) => isShared),
  ];
  const reworded = pairs.filter(({ isShared }) => !isShared).length;
  // Two decks may well share their ids, or a name and a card.
  const mayBeAnother = (changedById > 0 && !hasMatch) || (isLikely && lacking + replaced > 0);
  const needsAnswer = changed.length + reworded > 0 || updates === id || mayBeAnother;
  const hasIds = cards.some(({ card }) => card.hasId);
  const deckName = resolveDeckName(earlier, decks);
  const doubt = {
    id,
    deckName,
    changed: changed.length,
    changedById,
    reworded,
    lacking,
    hasIds,
    hasMatch,
    needsAnswer,
  };
  if (!isLikely || needsAnswer) return { doubt };
  return changedById > 0 ? { continued: earlier, doubt } : { continued: earlier };
}

/** Two devices that each import the same file before they sync get one import. */
function idOfNewImport(
  { name, version }: ImportContext,
  cards: readonly MatchedCard[],
  imports: readonly DeckImport[],
): string {
  const ofFile = computeChecksum([name, ...cards.map(({ key }) => key)].join(' '));
  return name === PASTED_IMPORT_NAME || imports.some(({ id }) => id === ofFile) ? computeChecksum(version) : ofFile;
}

function isWrittenByHand(key: string, { stored }: ExistingCards): boolean {
  const writing = stored.get(key);
  return writing !== undefined && findImportLabel(writing) === undefined;
}

function unmatchedText(key: string, { stored, rows }: ExistingCards): readonly UnmatchedText[] {
  const writing = stored.get(key);
  if (!hasWritingContent(writing)) return [];
  const text = writingToCardText(writing);
  const cards = listCardVariants(text).map((part) => ownCardId(key, part));
  return [{ prompt: text.prompt, cards: cards.filter((card) => rows.get(card)?.isSuspended !== true) }];
}

interface Planning {
  readonly known: ExistingCards;
  /** What a new text gets. */
  readonly label: string;
  /** The keys of the texts that another import holds. */
  readonly ofOthers: ReadonlySet<string>;
}

async function planTexts(
  cards: readonly MatchedCard[],
  pairs: readonly RewordedPair[],
  planning: Planning,
  pause: YieldWithProgress,
): Promise<Pick<ImportPlan, 'texts' | 'tooLong'>> {
  const pairAt = new Map(pairs.map((pair) => [pair.index, pair]));
  const texts: PlannedText[] = [];
  const tooLong: number[] = [];
  for (const [at, matched] of cards.entries()) {
    if (at % 100 === 0) await pause(at / cards.length);
    const pair = pairAt.get(matched.index);
    const planned = pair ? planPair(matched, pair, planning) : planMatch(matched, planning);
    if (planned) texts.push(planned);
    else tooLong.push(matched.index);
  }
  return { texts, tooLong };
}

function planMatch(matched: MatchedCard, { known, label, ofOthers }: Planning, isPaired = false): PlannedText | null {
  const { key, card, foundBy, ownKey } = matched;
  const isShared = foundBy !== 'id' && ofOthers.has(key);
  const text = isShared ? sharedTextOf(matched, known) : card.text;
  const planned = planText({ ...matched, card: { ...card, text } }, known, label, isPaired);
  return planned && ownKey !== undefined ? { ...planned, pair: { row: ownKey } } : planned;
}

/** Another import's Markdown keeps its emphasis if a row says the same. A note or a picture may bring more than an export had. */
function sharedTextOf({ key, card, foundBy }: MatchedCard, known: ExistingCards): CardText {
  const text = keepTagsAndReversal(card.text, getLastImportedRow(known.histories.get(key), key));
  if (foundBy !== 'text' || card.hasId || card.lacksPictures || hasImages(text)) return text;
  const last = getLastImportedText(key, known);
  return last.markup === 'markdown' ? { ...text, ...last } : text;
}

function planPair(
  matched: MatchedCard,
  { key, isDoubtful, isShared }: RewordedPair,
  planning: Planning,
): PlannedText | null {
  const { index, card, ownKey = matched.key } = matched;
  const planned = planMatch({ index, card, key }, planning, true);
  const apart = planMatch(matched, planning);
  if (planned === null || apart === null) return null;
  const { markup, prompt, answer } = card.text;
  const rewording = {
    last: getLastImportedText(key, planning.known),
    now: { markup, prompt, answer },
    isDoubtful,
    isShared,
    apart,
    unmatched: isShared ? [] : unmatchedText(key, planning.known),
  };
  return { ...planned, pair: { row: ownKey, rewording } };
}
