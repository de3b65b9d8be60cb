/**
 * What storage offers the rest of the app. The app uses `indexeddb-store.ts`. Tests use a store in memory, and
 * `tests/device/storage/progress-store.test.ts` makes sure that both behave alike.
 */
import type { Result } from '#base/result.ts';
import type { EventBody, LogEvent, ProgressEvent } from '#study/progress/log/event.ts';
import type { TooManyEventsError } from '#study/progress/log/log-limits.ts';
import type { LogConflict } from '#study/progress/log/merge.ts';
import type { RowsByKind, SubjectKind } from '#study/progress/projections/rows.ts';
import type { CardHistory } from '#study/scheduling/card-history.ts';
import type { Instant, StudyDay } from '#study/scheduling/study-day.ts';

export type StorageError =
  /** Another tab still has an older version of the database open. */
  | { readonly kind: 'blocked' }
  /** The database was written by a newer version of the app; it is left as it is. */
  | { readonly kind: 'newer'; readonly found: number; readonly known: number }
  | { readonly kind: 'quota' }
  /** The browser allows no storage here, for example in private mode or because cookies are blocked. */
  | { readonly kind: 'denied' }
  /** The connection was lost, and opening it again failed. */
  | { readonly kind: 'lost' }
  /** The page was frozen during an action that isn't safe to repeat. The action may or may not have taken effect. */
  | { readonly kind: 'interrupted' }
  | { readonly kind: 'unknown'; readonly message: string };

export type MergeError = StorageError | LogConflict | TooManyEventsError;

export interface MergeReport {
  readonly added: number;
  /** The ids of the added events, which `takeBack` needs to undo the merge. */
  readonly addedIds: readonly string[];
  readonly alreadyInLog: number;
  /** How many of the added events are of a kind that this version does not know. */
  readonly ofUnknownKind: number;
}

export interface StoreSummary {
  readonly events: number;
  readonly device: string;
}

export interface ProgressStore {
  /**
   * Writes events and the rows that they change in one transaction. Resolves once everything is on disk. The result is
   * the events with the head that the store has given them (id, device, seq, tick).
   *
   * `token` consists of random lower-case letters and digits, and becomes the last part of the events' ids. If you do
   * not know whether a call has succeeded, repeat it with the same token: the events are written only once, and every
   * call returns them. `onProgress` is called now and then with the fraction of the rows that is written, 0 to 1.
   */
  readonly append: (
    bodies: readonly EventBody[],
    time: Instant,
    token?: string,
    onProgress?: (fraction: number) => void,
  ) => Promise<Result<readonly ProgressEvent[], StorageError>>;
  readonly row: <Kind extends SubjectKind>(
    kind: Kind,
    key: string,
  ) => Promise<Result<RowsByKind[Kind] | undefined, StorageError>>;
  /** Every row of a kind, in no particular order. */
  readonly rows: <Kind extends SubjectKind>(kind: Kind) => Promise<Result<readonly RowsByKind[Kind][], StorageError>>;
  /** The rows of all cards but those that only imports have changed, of which there can be tens of thousands. */
  readonly touchedCards: () => Promise<Result<readonly RowsByKind['card'][], StorageError>>;
  /**
   * How many of those are due on each day from `from` to `to`, both included, for at most 400 days. Days without due cards
   * are left out.
   */
  readonly dueCounts: (from: StudyDay, to: StudyDay) => Promise<Result<ReadonlyMap<StudyDay, number>, StorageError>>;
  /** How many writings wait for the learner to choose a version. It reads none of them. */
  readonly countOpenChoices: () => Promise<Result<number, StorageError>>;
  /** The history of each of these cards. It is computed from the log at every call, so ask only for a few cards. */
  readonly cardHistories: (cards: readonly string[]) => Promise<Result<ReadonlyMap<string, CardHistory>, StorageError>>;
  /**
   * The whole log in total order. Like the summary, it can be read even if a newer version has upgraded the database.
   */
  readonly events: () => Promise<Result<readonly LogEvent[], StorageError>>;
  /**
   * Adds the events that are not in the log yet, and updates the rows to what a replay of the whole log gives. The
   * events must be valid. If two events with the same id differ, nothing is changed.
   */
  readonly merge: (
    events: readonly LogEvent[],
    onProgress?: (fraction: number) => void,
  ) => Promise<Result<MergeReport, MergeError>>;
  /**
   * Undoes a merge: removes the events that it added, given as the `addedIds` of its report, and keeps everything that
   * was written since. Afterwards, the rows are what a replay of the remaining log gives. Apart from
   * `deleteEverything`, nothing else removes an event.
   */
  readonly takeBack: (addedIds: readonly string[]) => Promise<Result<void, StorageError>>;
  readonly summary: () => Promise<Result<StoreSummary, StorageError>>;
  /** Deletes all events and rows, and gives the device a new id. */
  readonly deleteEverything: () => Promise<Result<void, StorageError>>;
  /**
   * Calls `listener` after every change, made in this tab or another, with the kinds of subjects that have changed.
   * Returns a function that unsubscribes.
   */
  readonly subscribe: (listener: (kinds: ReadonlySet<SubjectKind>) => void) => () => void;
  readonly close: () => void;
}
