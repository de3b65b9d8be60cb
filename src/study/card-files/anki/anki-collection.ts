/**
 * What an Anki package holds, in the same form for all three generations. The worker reads it from the package's
 * database, and the other files of this folder make cards from it. The names are those of Anki's source.
 */
export interface AnkiCollection {
  /** The study day from which Anki counts its due days. */
  readonly firstDay: number;
  /** The hour at which its days end. */
  readonly rolloverHour: number;
  readonly deckNames: ReadonlyMap<number, string>;
  readonly noteTypes: ReadonlyMap<number, NoteType>;
}

export interface NoteType {
  readonly name: string;
  readonly isCloze: boolean;
  readonly css: string;
  readonly fields: readonly string[];
  readonly templates: readonly AnkiTemplate[];
}

export interface AnkiTemplate {
  readonly name: string;
  readonly front: string;
  readonly back: string;
}

export interface PackageNote {
  readonly guid: string;
  readonly type: number;
  readonly tags: string;
  /** HTML. */
  readonly fields: readonly string[];
  readonly cards: readonly AnkiCard[];
}

export interface AnkiCard {
  readonly id: number;
  /** The number of its coloured flag, or 0. */
  readonly flag: number;
  /** The index of its template, or the number of its gap minus one. */
  readonly ord: number;
  /** Its own deck, and its due date there, even while it is in a filtered deck. */
  readonly deck: number;
  /** A day since `firstDay`, or UTC seconds while the card is in the learning steps. */
  readonly due: number;
  /** 0 is new, 1 learning, 2 in review and 3 relearning. */
  readonly type: number;
  readonly isSuspended: boolean;
  readonly intervalDays: number;
  /** The ease of the scheduler SM-2, where 2500 means that an interval grows 2.5 times. */
  readonly factor: number;
  /** JSON, which holds the memory if the learner uses FSRS. */
  readonly data: string;
  /** UTC ms, or 0 if the package has no log of reviews. */
  readonly lastReviewAt: number;
  /** Whether its history holds nothing but changes by hand, since it was made or last reset. */
  readonly isOnlyMovedByHand?: boolean;
}

/** A tag has neither spaces nor commas. Every collection has a deck called Default, which says nothing. */
export const deckNameToTag = (name: string): string =>
  name === 'Default'
    ? ''
    : name
        .split('::')
        .map((part) => part.trim().replaceAll(/[\s,]+/g, '-'))
        .join('::');
