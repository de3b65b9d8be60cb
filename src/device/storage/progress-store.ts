/**
 * The interface between storage and the rest of the app. The app uses `indexeddb-store.ts` and tests use an in-memory
 * store. `tests/device/storage/progress-store.test.ts` checks that both behave the same.
 *
 * Progress is a log of events. A row is the state of one subject, such as a card or a day, derived from those events.
 */
import type { Result } from '#base/result.ts';
import type { EventBody, LogEvent, ProgressEvent } from '#study/progress/log/event.ts';
import type { TooManyEventsError } from '#study/progress/log/log-limits.ts';
import type { LogConflict } from '#study/progress/log/merge.ts';
import type { RowsByKind, Subject, SubjectKind } from '#study/progress/projections/rows.ts';
import type { CardHistory } from '#study/scheduling/card-history.ts';
import type { Instant, StudyDay } from '#study/scheduling/study-day.ts';

export type StorageError =
  /** Another tab still has an older version of the database open. */
  | { readonly kind: 'blocked' }
  /**
   * A newer app wrote the database, so it's left unchanged. `found` is the database's version, and `known` is this
   * app's.
   */
  | { readonly kind: 'newer'; readonly found: number; readonly known: number }
  | { readonly kind: 'quota' }
  /** After an app update, there isn't enough space to upgrade the database or rebuild its rows. The log is intact. */
  | { readonly kind: 'update-needs-space' }
  /** The browser doesn't allow storage, for example in private mode or because cookies are blocked. */
  | { readonly kind: 'denied' }
  /** The connection was lost, and reopening it failed. */
  | { readonly kind: 'lost' }
  /** The page was frozen during an action that isn't safe to repeat. The action may or may not have taken effect. */
  | { readonly kind: 'interrupted' }
  | { readonly kind: 'unknown'; readonly message: string };

export type MergeError = StorageError | LogConflict | TooManyEventsError;

export interface MergeReport {
  /** The number of events that were added. */
  readonly added: number;
  /** The IDs of the added events, which `takeBack` needs to undo the merge. */
  readonly addedIds: readonly string[];
  /** The number of distinct incoming events that the log already had. */
  readonly alreadyInLog: number;
  /** How many of the added events are of a kind that this version doesn't know. */
  readonly ofUnknownKind: number;
}

export interface StoreSummary {
  /** The number of events in the log. */
  readonly events: number;
  /** This device's ID. It changes when the log is deleted. */
  readonly device: string;
  /** The device ID of the log that "Delete everything" replaced with this one. Only `onOpened` reports it. */
  readonly deletedLog?: string | undefined;
}

export interface ProgressStore {
  /**
   * Writes events and the rows that they change in one transaction, and resolves once everything is on disk. The result
   * is the events with the head fields that the store assigned (id, device, seq, tick).
   *
   * `token` is an idempotency key made of random lower-case letters and digits, and becomes the last part of each
   * event's ID. If you don't know whether a call succeeded, repeat it with the same token: the events are only written
   * once, and every call returns them.
   *
   * `onProgress` is called periodically with the fraction of rows written, from 0 to 1.
   */
  readonly append: (
    bodies: readonly EventBody[],
    time: Instant,
    token?: string,
    onProgress?: (fraction: number) => void,
  ) => Promise<Result<readonly ProgressEvent[], StorageError>>;
  /** Returns the row for the subject `<kind>:<key>`, or `undefined` if there isn't one. */
  readonly row: <Kind extends SubjectKind>(
    kind: Kind,
    key: string,
  ) => Promise<Result<RowsByKind[Kind] | undefined, StorageError>>;
  /** Returns every row of a kind, in no particular order. */
  readonly rows: <Kind extends SubjectKind>(kind: Kind) => Promise<Result<readonly RowsByKind[Kind][], StorageError>>;
  /**
   * Returns all card rows, except for cards that only imports have changed, since there can be tens of thousands of
   * those.
   */
  readonly touchedCards: () => Promise<Result<readonly RowsByKind['card'][], StorageError>>;
  /**
   * Counts the `touchedCards` that are due on each day from `from` to `to` inclusive, for at most 400 days. Days with
   * no due cards are omitted.
   */
  readonly dueCounts: (from: StudyDay, to: StudyDay) => Promise<Result<ReadonlyMap<StudyDay, number>, StorageError>>;
  /**
   * Counts the writings (texts that the learner typed) with conflicting versions for the learner to choose between,
   * without reading them.
   */
  readonly countWritingConflicts: () => Promise<Result<number, StorageError>>;
  /** Returns each card's history. It's computed from the log on every call, so only ask for a few cards. */
  readonly cardHistories: (cards: readonly string[]) => Promise<Result<ReadonlyMap<string, CardHistory>, StorageError>>;
  /** Returns one subject's events, sorted. It uses an index, so it's quick however long the log is. */
  readonly subjectEvents: (subject: Subject) => Promise<Result<readonly LogEvent[], StorageError>>;
  /** Returns the whole log, sorted. Like `summary`, this works even if the database is newer, or can't be upgraded. */
  readonly events: () => Promise<Result<readonly LogEvent[], StorageError>>;
  /**
   * Adds any events that aren't in the log yet, and updates the rows to match a full replay. The events must be valid.
   * If two events have the same ID but differ, it fails with `conflict` and changes nothing.
   */
  readonly merge: (
    events: readonly LogEvent[],
    onProgress?: (fraction: number) => void,
  ) => Promise<Result<MergeReport, MergeError>>;
  /**
   * Undoes a merge by removing the events in its report's `addedIds`, and keeps everything written since. Afterwards,
   * the rows match a replay of the remaining log. This and `deleteEverything` are the only ways to remove an event.
   */
  readonly takeBack: (addedIds: readonly string[]) => Promise<Result<void, StorageError>>;
  readonly summary: () => Promise<Result<StoreSummary, StorageError>>;
  /** Deletes all events and rows, and gives the device a new ID, even on a full disk. A failure deletes nothing. */
  readonly deleteEverything: () => Promise<Result<void, StorageError>>;
  /**
   * Calls `listener` after every change in any tab, with the kinds of subjects that have changed. Returns a function
   * that unsubscribes.
   */
  readonly subscribe: (listener: (kinds: ReadonlySet<SubjectKind>) => void) => () => void;
  readonly close: () => void;
}
