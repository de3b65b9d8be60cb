/** What the core's screens need from the optional features. The core can't import them, so `src/app` supplies this. */
import type { ComponentType } from 'preact';
import type { DeckCard } from '#content/compiled.ts';
import type { OwnCard } from '#content/own-cards/own-card.ts';
import type { Question } from '#content/track.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import type { WritingRow } from '#study/progress/writing/writing.ts';

/** Each function loads a feature's code, and rejects if that code can't be downloaded. */
export interface OptionalFeatures {
  /** Today's notice about a sync problem. `rowClass` lays out its message and its button. */
  readonly loadSyncProblemNotice: () => Promise<ComponentType<{ readonly rowClass: string | undefined }>>;
  readonly loadSyncStatusLink: () => Promise<ComponentType>;
  readonly loadLeaveSyncWarning: () => Promise<ComponentType>;
  readonly loadCardExporter: () => Promise<CardExporter>;
  readonly loadDesignReviewFormatter: () => Promise<
    (review: WritingRow, questions: readonly Question[], toUrl: (path: string) => string) => string
  >;
}

interface CardExporter {
  readonly exportCards: (
    cards: readonly (DeckCard | OwnCard)[],
    rows: ReadonlyMap<string, CardRow>,
    deckNamesByCard: ReadonlyMap<string, string>,
  ) => ExportedCards;
  readonly isWithinImportLimits: (cardCount: number, files: readonly ExportedFile[]) => boolean;
}

export interface ExportedCards {
  /** The name to save the export under, if it turns out to be a single text file. */
  readonly name: string;
  /** Builds one file for each note type. `fileNames` maps each image's ID to the name that the text should use. */
  readonly buildFiles: (fileNames: ReadonlyMap<string, string>) => readonly ExportedFile[];
  /** The IDs of the images that the cards use. */
  readonly images: readonly string[];
  /**
   * The number of cards. One own-card text can generate several (one per cloze or direction). It's always exported in
   * full, so they all count.
   */
  readonly count: number;
}

export interface ExportedFile {
  readonly name: string;
  readonly text: string;
  /** The Anki note type of the file's cards. */
  readonly type: string;
}
