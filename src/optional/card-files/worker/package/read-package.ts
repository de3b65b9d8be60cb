/** Reads the cards of an Anki package. Images are only hashed here, and are read again when they're stored. */
import { failed, ok, type Result } from '#base/result.ts';
import { readNoteCards } from '#optional/card-files/rules/anki/note-cards.ts';
import { findCommonDeckName } from '#optional/card-files/rules/file-origin.ts';
import type { FileCard } from '#optional/card-files/rules/file-card.ts';
import { MAX_PACKAGE_BYTES, MAX_IMPORT_CARDS } from '#optional/card-files/rules/limits.ts';
import { condenseWarnings, type ImportWarning } from '#optional/card-files/rules/import-warning.ts';
import { createImageFinder } from '#device/storage/images/named-images.ts';
import type { TextCards, TextReadOptions } from '#optional/card-files/worker/import/text-cards.ts';
import { openArchive, type PackageError, PackageReadError } from './archive.ts';
import { type OpenCollection, openCollection, type PackageDeck } from './anki-database.ts';

export interface PackageReadOptions extends Pick<TextReadOptions, 'knownImages' | 'now'> {
  readonly file: Blob;
  /** The names of the decks that the learner has deselected. */
  readonly leftOutDecks: readonly string[];
}

export interface PackageCards extends Omit<TextCards, 'tables' | 'styles'> {
  readonly decks: readonly PackageDeck[];
  /**
   * True if the selected decks have too many cards. In that case no cards are read, and the learner is asked to select
   * fewer decks.
   */
  readonly isTooMany: boolean;
}

export async function readPackage(
  { file, leftOutDecks, knownImages, now }: PackageReadOptions,
  onProgress: (fraction: number) => void,
): Promise<Result<PackageCards, PackageError>> {
  if (file.size > MAX_PACKAGE_BYTES) return failed('packageTooLarge');
  let collection: OpenCollection | undefined;
  try {
    const archive = await openArchive(file);
    collection = await openCollection(await archive.readDatabaseBytes(), now);
    const excludedNames = new Set(leftOutDecks);
    const selectedDecks = collection.decks.filter(({ name }) => !excludedNames.has(name));
    const totalCardCount = selectedDecks.reduce((sum, { cards: cardCount }) => sum + cardCount, 0);
    const exceedsCardLimit = totalCardCount > MAX_IMPORT_CARDS;
    const { find: findImage, list: listImages } = createImageFinder(archive.readMediaFile, knownImages);
    const context = {
      collection,
      now,
      findImage,
      decks: new Set(exceedsCardLimit ? [] : selectedDecks.map(({ id }) => id)),
    };
    const cards: FileCard[] = [];
    const warnings: ImportWarning[] = [];
    let noteNumber = 0;
    let processedCardCount = 0;
    for (const note of collection.readNotes(context.decks)) {
      const noteCards = await readNoteCards(note, ++noteNumber, context);
      cards.push(...noteCards.cards);
      warnings.push(...noteCards.remarks);
      onProgress(Math.min(1, (processedCardCount += note.cards.length) / totalCardCount));
    }
    return ok({
      cards,
      remarks: condenseWarnings(warnings),
      mayBeFromAnki: true,
      declaredName: findCommonDeckName(selectedDecks.map(({ name }) => name)),
      isTooMany: exceedsCardLimit,
      ...listImages(),
      decks: collection.decks.map(({ name, cards: cardCount }) => ({ name, cards: cardCount })),
    });
  } catch (error) {
    return failed(toPackageError(error));
  } finally {
    collection?.close();
  }
}

/**
 * The ZIP, zstd, protobuf, JSON and SQLite libraries each throw their own errors for corrupt data, so any error that we
 * don't recognise is reported as a damaged package.
 */
export function toPackageError(error: unknown): PackageError {
  if (error instanceof PackageReadError) return error.reason;
  return error instanceof DOMException && /^Not(?:Readable|Found)Error$/.test(error.name)
    ? 'unreadable'
    : 'damagedPackage';
}
