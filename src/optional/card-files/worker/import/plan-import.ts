/**
 * Works out what an import would do to each of the learner's cards. It doesn't read any files or save anything.
 * `card-keys.ts` explains the terms row, card text and identity.
 */
import { computeChecksum } from '#base/checksum.ts';
import { ok, type Result } from '#base/result.ts';
import type { OtherExportFile } from '#optional/card-files/rules/export/export-files.ts';
import type { FileOrigin } from '#optional/card-files/rules/file-card.ts';
import type { IncomingCard } from '#optional/card-files/rules/incoming-card.ts';
import type { ReportProgress } from '#optional/card-files/rules/limits.ts';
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
import type { Instant } from '#study/scheduling/study-day.ts';
import type { LogReader } from '#device/storage/log/log-reader.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { classifyFileRows, reconcileReversedCards } from './card-keys.ts';
import { type PreviousImportGuess, guessPreviousImport, reversesImport } from './guess-previous-import.ts';
import { readExistingCards, type ExistingCards } from './existing-cards.ts';
import { findExportDeck, listMissingFiles, selectOwnPart } from './export-part.ts';
import { matchCards, type MatchedCard, type CardMatchResult } from './match-cards.ts';
import { diffAgainstImport, type ImportVersionDiff } from './newer-version.ts';
import type { PlannedText, UnmatchedText } from './plan-text.ts';
import { buildUnmatchedText, planTexts } from './plan-texts.ts';

export interface ImportContext extends FileOrigin {
  /** The file's name, or `PASTED_IMPORT_NAME`. */
  readonly name: string;
  readonly now: Instant;
  /** The version given to every card text that this import writes. */
  readonly version: string;
  /**
   * The ID of the import that the learner says this file is a newer version of, or '' if they say it's a different
   * deck. If absent, we guess.
   */
  readonly continues?: string | undefined;
  /**
   * The ID of the import whose Update action the learner started from. That counts as confirmation, unless none of the
   * cards match.
   */
  readonly updates?: string | undefined;
}

/** An earlier import that the file may be a newer version of, and what updating it would change. */
export interface PossibleUpdate
  extends Pick<DeckImport, 'id'>, Pick<ImportVersionDiff, 'changedById' | 'lacking' | 'hasMatch'> {
  readonly deckName: string;
  /**
   * How many stored card texts have a row with the same identity but different content. They only change if the learner
   * confirms the update.
   */
  readonly changed: number;
  /**
   * How many stored card texts have a row that looks like a rewording. They only change if the learner confirms the
   * update.
   */
  readonly reworded: number;
  /** Whether any of the file's rows has an ID (a GUID). */
  readonly hasIds: boolean;
  /** Whether the learner must say if the file is a newer version before the import can go ahead. */
  readonly needsAnswer: boolean;
}

export interface ImportPlan {
  readonly version: string;
  /** The import that the file updates or creates. */
  readonly import: Pick<DeckImport, 'id' | 'label' | 'names'>;
  readonly mayBeFromAnki: boolean;
  /** Whether the file's cards are those of an earlier import, with the question and answer swapped. */
  readonly isReversal: boolean;
  /** If the file is part of a Quorum export, the name of the deck that the export's other files went into. */
  readonly exportDeckName: string | undefined;
  /** The files of that export that haven't been imported. */
  readonly missingFiles: readonly OtherExportFile[];
  /** The suggested deck name. The learner can change it in the preview. */
  readonly deckName: string;
  /** The name that the deck would get if this import didn't save one. */
  readonly impliedName: string;
  /** The deck's current name. Absent for a new deck. */
  readonly continuedName?: string;
  /**
   * The keys of the planned card texts that this import gains. Cards that the learner added manually are never
   * included.
   */
  readonly holds: readonly string[];
  /** The keys of card texts to remove from this import. They stay in the other imports that contain them. */
  readonly releases?: readonly string[];
  /** What happens to each card text in the file, apart from the skipped ones. */
  readonly texts: readonly PlannedText[];
  /** The indexes of incoming cards that are skipped as duplicates of an earlier card in the file. */
  readonly repeated: readonly number[];
  /** The indexes of incoming cards that are skipped because they're too long. */
  readonly tooLong: readonly number[];
  /** The indexes of incoming cards that are skipped because the learner has them as the reverse of another card. */
  readonly known: readonly number[];
  /** The card texts that belong only to the import being updated, and are no longer in the file. */
  readonly unmatched: readonly UnmatchedText[];
  /** The IDs of the cards that the learner has chosen to suspend. */
  readonly cardsToSuspend?: readonly string[];
  /**
   * An earlier import that the file may update, to ask the learner about. Absent if there's none, if they've already
   * answered, or if the answer would make no difference.
   */
  readonly doubt?: PossibleUpdate;
}

/**
 * Matches the file's rows to stored card texts, decides whether the file updates an earlier import, and then plans each
 * card text.
 */
export async function planImport(
  log: LogReader,
  incoming: readonly IncomingCard[],
  context: ImportContext,
  onProgress: ReportProgress = () => {},
): Promise<Result<ImportPlan, StorageError>> {
  const existingResult = await readExistingCards(log);
  if (!existingResult.ok) return existingResult;
  const existing = existingResult.value;
  const writings = [...existing.stored.values()];
  const decks = buildDeckImports(writings, existing.importsRow);
  const importsWithCards = selectImportsWithCards(decks, writings);
  // A card that the learner wrote in a deck was never in its file, so it can't be missing from a newer one.
  const imports = decks.map((deck) => ({
    ...deck,
    keys: new Set([...deck.keys].filter((key) => !isWrittenByHand(key, existing))),
  }));
  const file = classifyFileRows(incoming, existing.stored);
  const matching = matchCards(file, existing, context.continues === '');
  const { otherFiles = [] } = context;
  const exportDeck = findExportDeck(otherFiles, matching.inFile, imports);
  const guess = findPreviousImport(context, matching, imports, exportDeck);
  const diff =
    guess && diffAgainstImport(matching, selectOwnPart(guess.previousImport, otherFiles, existing), imports, existing);
  const { continuedImport, confirmedDiff, possibleUpdate }: UpdateDecision =
    guess && diff ? decideUpdate(context, guess, diff, importsWithCards) : {};

  const { cards, backs } = reconcileReversedCards((confirmedDiff ?? matching).cards, existing.stored);
  const label = formatImportLabel(
    context.name === PASTED_IMPORT_NAME && continuedImport ? parseImportLabelName(continuedImport.label) : context.name,
    context.now,
  );
  const keysInOtherImports = new Set(
    imports.filter((deckImport) => deckImport !== continuedImport).flatMap(({ keys }) => [...keys]),
  );
  const planningContext = { existing, label, keysInOtherImports };
  const { texts, tooLong } = planTexts(cards, confirmedDiff?.pairs ?? [], planningContext, onProgress);
  const id = continuedImport?.id ?? computeNewImportId(context, cards, imports);
  const getDeckName = (deck: ImportPlan['import']) =>
    getStoredDeckName(deck) ?? resolveDeckName(deck, importsWithCards);
  const plannedImport = { id, label, names: listCurrentDeckNames(id, existing.importsRow) };
  return ok({
    version: context.version,
    import: plannedImport,
    mayBeFromAnki: context.mayBeFromAnki ?? false,
    isReversal: context.continues !== '' && reversesImport(matching, imports, existing),
    exportDeckName: exportDeck && resolveDeckName(exportDeck, importsWithCards),
    missingFiles: listMissingFiles(otherFiles, existing),
    deckName: continuedImport
      ? suggestDeckName(continuedImport, importsWithCards)
      : suggestDeckName(plannedImport, importsWithCards, context.declaredName),
    impliedName: getDeckName(plannedImport),
    ...(continuedImport && { continuedName: getDeckName(continuedImport) }),
    holds: texts
      .map(({ key }) => key)
      .filter((key) => !continuedImport?.keys.has(key) && !isWrittenByHand(key, existing)),
    texts,
    repeated: file.repeated,
    tooLong,
    known: backs,
    unmatched: continuedImport && diff ? diff.missingKeys.flatMap((key) => buildUnmatchedText(key, existing)) : [],
    ...(possibleUpdate && texts.length > 0 && { doubt: possibleUpdate }),
  });
}

/**
 * Returns the import that the learner named, or else our guess. Returns `undefined` if they said it's a different deck.
 */
function findPreviousImport(
  context: ImportContext,
  matching: CardMatchResult,
  imports: readonly DeckImport[],
  exportDeck: DeckImport | undefined,
): PreviousImportGuess | undefined {
  if (context.continues === '') return undefined;
  const previousImport = imports.find(({ id }) => id === (context.continues ?? context.updates));
  if (previousImport) return { previousImport, isLikely: false };
  return exportDeck
    ? { previousImport: exportDeck, isLikely: true }
    : guessPreviousImport(context.name, matching, imports);
}

interface UpdateDecision {
  /** The existing import that the file joins. */
  readonly continuedImport?: DeckImport;
  /** Only set if the learner has confirmed that the file is a newer version. */
  readonly confirmedDiff?: ImportVersionDiff;
  readonly possibleUpdate?: PossibleUpdate;
}

/**
 * Decides whether the file joins the earlier import, and whether to ask the learner. Without their confirmation, it
 * only joins if the guess is likely and there's nothing that they must be asked.
 */
function decideUpdate(
  { continues, updates }: ImportContext,
  { previousImport, isLikely }: PreviousImportGuess,
  diff: ImportVersionDiff,
  importsWithCards: readonly DeckImport[],
): UpdateDecision {
  const { id } = previousImport;
  const { cards, pairs, hasMatch, lacking, changedById, replacedCount } = diff;
  if (continues === id || (updates === id && hasMatch)) return { continuedImport: previousImport, confirmedDiff: diff };
  const changedCards = [
    ...cards.filter(({ foundBy }) => foundBy === 'question'),
    ...pairs.filter(({ isShared }) => isShared),
  ];
  const rewordedCount = pairs.filter(({ isShared }) => !isShared).length;
  // Two different decks could easily use the same IDs, or share a file name and a card.
  const mayBeAnotherDeck = (changedById > 0 && !hasMatch) || (isLikely && lacking + replacedCount > 0);
  const needsAnswer = changedCards.length + rewordedCount > 0 || updates === id || mayBeAnotherDeck;
  const hasIds = cards.some(({ card }) => card.hasId);
  const deckName = resolveDeckName(previousImport, importsWithCards);
  const possibleUpdate = {
    id,
    deckName,
    changed: changedCards.length,
    changedById,
    reworded: rewordedCount,
    lacking,
    hasIds,
    hasMatch,
    needsAnswer,
  };
  if (!isLikely || needsAnswer) return { possibleUpdate };
  // The file joins by default. If cards would change by ID, the learner can still say that it's a different deck.
  return changedById > 0 ? { continuedImport: previousImport, possibleUpdate } : { continuedImport: previousImport };
}

/**
 * Derives the ID from the file's name and keys, so that two devices that import it before syncing end up with one
 * import. For pasted text, or if that ID is taken, it's derived from `version` instead.
 */
function computeNewImportId(
  { name, version }: ImportContext,
  cards: readonly MatchedCard[],
  imports: readonly DeckImport[],
): string {
  const fileChecksum = computeChecksum([name, ...cards.map(({ key }) => key)].join(' '));
  return name === PASTED_IMPORT_NAME || imports.some(({ id }) => id === fileChecksum)
    ? computeChecksum(version)
    : fileChecksum;
}

function isWrittenByHand(key: string, { stored }: ExistingCards): boolean {
  const writing = stored.get(key);
  return writing !== undefined && findImportLabel(writing) === undefined;
}
