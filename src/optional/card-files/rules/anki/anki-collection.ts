/**
 * Collection-wide metadata from an Anki package.
 *
 * The types in this file are the same for all three generations of the package format. The worker reads them from the
 * package's database, and the other files in this folder convert them to cards. Some names (`ord`, `due`, `factor`) are
 * Anki's own.
 */
export interface AnkiCollection {
  /** The study day from which Anki counts its due days. */
  readonly firstDay: number;
  /** The hour at which Anki's day ends. */
  readonly rolloverHour: number;
  /** Each deck's full name, such as `Birds::Owls`, by deck ID. */
  readonly deckNames: ReadonlyMap<number, string>;
  /** The note types by ID. */
  readonly noteTypes: ReadonlyMap<number, NoteType>;
}

export interface NoteType {
  readonly name: string;
  readonly isCloze: boolean;
  readonly css: string;
  /** The names of the fields, in the same order as a note's `fields`. */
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
  /** The ID of its note type. */
  readonly type: number;
  /** All the tags in one string, separated by spaces. */
  readonly tags: string;
  /** The HTML of each field. */
  readonly fields: readonly string[];
  readonly cards: readonly AnkiCard[];
}

export interface AnkiCard {
  readonly id: number;
  /** The number of the card's coloured flag, or 0 for none. */
  readonly flag: number;
  /** The card's ordinal: the index of its template, or its cloze number minus one. */
  readonly ord: number;
  /** The ID of the card's home deck, even while the card is in a filtered deck. */
  readonly deck: number;
  /**
   * The due date in the home deck: days since `firstDay`, or UTC seconds while the card is in the learning steps. For a
   * new card, it's a position in the queue.
   */
  readonly due: number;
  /** The card's learning state: 0 is new, 1 is learning, 2 is review and 3 is relearning. */
  readonly type: number;
  readonly isSuspended: boolean;
  readonly intervalDays: number;
  /** The SM-2 ease factor, in thousandths. 2500 means that each interval is 2.5 times the previous one. */
  readonly factor: number;
  /** JSON that holds the card's memory state if the learner uses FSRS. */
  readonly data: string;
  /** UTC ms, or 0 if the package's review log has no review of this card. */
  readonly lastReviewAt: number;
  /** True if the card has only been rescheduled manually, and not reviewed, since it was created or last reset. */
  readonly isOnlyScheduledManually?: boolean;
}

/**
 * Converts a deck's name to a tag, which can't contain spaces or commas. Returns '' for Default, because every
 * collection has a deck with that name.
 */
export const deckNameToTag = (name: string): string =>
  name === 'Default'
    ? ''
    : name
        .split('::')
        .map((part) => part.trim().replaceAll(/[\s,]+/g, '-'))
        .join('::');
