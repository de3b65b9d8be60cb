/** Reads the cards of an Anki package. The pictures are only hashed here, and read again when they are stored. */
import { failed, ok, type Result } from '#base/result.ts';
import { readNoteCards } from '#study/card-files/anki/note-cards.ts';
import { findCommonDeckName } from '#study/card-files/declared-name.ts';
import type { FileCard, FileCards } from '#study/card-files/file-card.ts';
import { MAX_PACKAGE_BYTES, MAX_IMPORT_CARDS } from '#study/card-files/limits.ts';
import { condenseWarnings, type ImportWarning } from '#study/card-files/import-warning.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import { createImageFinder, type NamedImage } from '#device/storage/named-images.ts';
import { openArchive, type PackageError, PackageReadError } from './archive.ts';
import { type OpenCollection, openCollection } from './anki-database.ts';

export interface PackageReadOptions {
  readonly file: Blob;
  /** The names of the decks that the learner does not want. */
  readonly leftOutDecks: readonly string[];
  readonly knownImages: readonly NamedImage[];
  readonly now: Instant;
}

export interface PackageDeck {
  readonly name: string;
  readonly cards: number;
}

export interface PackageCards extends FileCards {
  /** All decks that have cards, in the order of their names. */
  readonly decks: readonly PackageDeck[];
  /** If the chosen decks have too many cards, none is read, and the learner can choose fewer. */
  readonly isTooMany: boolean;
  readonly images: readonly NamedImage[];
  /** The names of the pictures that are too large. */
  readonly largeImages: readonly string[];
}

export async function readPackage(
  { file, leftOutDecks, knownImages, now }: PackageReadOptions,
  onProgress: (fraction: number) => void,
): Promise<Result<PackageCards, PackageError>> {
  if (file.size > MAX_PACKAGE_BYTES) return failed('packageTooLarge');
  let collection: OpenCollection | undefined;
  try {
    const archive = await openArchive(file);
    collection = await openCollection(await archive.collection(), now);
    const all = decksOf(collection);
    const leftOut = new Set(leftOutDecks);
    const chosen = all.filter(({ name }) => !leftOut.has(name));
    const total = chosen.reduce((sum, { cards }) => sum + cards, 0);
    const isTooMany = total > MAX_IMPORT_CARDS;
    const { find, found, tooLarge } = createImageFinder(archive.medium, knownImages);
    const reading = { collection, now, findImage: find, decks: new Set(isTooMany ? [] : chosen.map(({ id }) => id)) };
    const cards: FileCard[] = [];
    const remarks: ImportWarning[] = [];
    let notes = 0;
    let done = 0;
    for (const note of collection.notesIn(reading.decks)) {
      const read = await readNoteCards(note, ++notes, reading);
      cards.push(...read.cards);
      remarks.push(...read.remarks);
      onProgress(Math.min(1, (done += note.cards.length) / total));
    }
    return ok({
      cards,
      remarks: condenseWarnings(remarks),
      declaredName: findCommonDeckName(chosen.map(({ name }) => name)),
      isTooMany,
      images: found(),
      largeImages: tooLarge(),
      decks: all.map(({ name, cards }) => ({ name, cards })),
    });
  } catch (error) {
    return failed(toPackageError(error));
  } finally {
    collection?.close();
  }
}

const decksOf = ({ cardCounts, deckNames }: OpenCollection): readonly (PackageDeck & { readonly id: number })[] =>
  Array.from(cardCounts, ([id, cards]) => ({ id, cards, name: deckNames.get(id) ?? 'Default' })).sort((one, other) =>
    one.name.localeCompare(other.name, 'en', { numeric: true }),
  );

/** The libraries for ZIP, zstd, Protocol Buffers, JSON and SQLite each throw their own errors for damaged bytes. */
export function toPackageError(error: unknown): PackageError {
  if (error instanceof PackageReadError) return error.reason;
  return error instanceof DOMException && /^Not(?:Readable|Found)Error$/.test(error.name)
    ? 'unreadable'
    : 'damagedPackage';
}
