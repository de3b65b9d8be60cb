/**
 * The journal is a write-ahead buffer for the log. It holds the learner's actions until they're in the log, so that
 * nothing is lost if the learner leaves or reloads the page, or if the device is full. It's in `localStorage`, because
 * writes there finish before the page can be closed. Each entry has its own key, so tabs can't overwrite each other's
 * entries.
 */
import { parseJsonOrNull } from '#base/parse-json.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import type { StoredRecords } from '#device/services/browser/web-storage.ts';
import type { PendingEvent } from './pending-event.ts';

export interface JournalEntry extends Instant {
  /**
   * A random idempotency key. The log accepts each token only once, so any tab can safely write an entry that another
   * tab has left behind.
   */
  readonly token: string;
  /** A sequence number. Entries are written to the log in this order. */
  readonly place: number;
  /** These events are written to the log together, or not at all. */
  readonly events: readonly PendingEvent[];
}

export interface Journal {
  /** Adds events that happened at `time`. */
  readonly add: (events: readonly PendingEvent[], time: Instant) => JournalEntry;
  /**
   * Returns the entries that aren't in the log yet, oldest first. Entries in a format that this version doesn't
   * recognise are skipped, but stay in storage.
   */
  readonly entries: () => readonly JournalEntry[];
  /** Removes an entry that is now in the log, or that a newer entry replaces. */
  readonly remove: (entry: JournalEntry) => void;
  /**
   * Retries storing the entries that are only in memory. Returns false if a reload would still lose some, because
   * storage is blocked or full.
   */
  readonly survivesReload: () => boolean;
}

/**
 * Increment this if an older version could misinterpret an entry. Later versions must still read all earlier formats.
 */
const FORMAT_VERSION = 1;

export function createJournal(records: StoredRecords, newToken: () => string): Journal {
  const listEntries = () =>
    [...records.readAll().values()].flatMap(parseEntry).sort((a, b) => a.place - b.place || a.at - b.at);

  return {
    entries: listEntries,
    add: (events, time) => {
      const sequenceNumber = 1 + (listEntries().at(-1)?.place ?? 0);
      const entry = { token: newToken(), place: sequenceNumber, ...time, events };
      records.write(entry.token, JSON.stringify({ format: FORMAT_VERSION, ...entry }));
      return entry;
    },
    remove: ({ token }) => records.remove(token),
    survivesReload: records.flush,
  };
}

/** Returns an empty array if the text isn't an entry in a format that this version recognises. */
function parseEntry(text: string): readonly JournalEntry[] {
  const entry = parseJsonOrNull(text) as Partial<JournalEntry & { format: number }> | null;
  const isValid =
    entry?.format === FORMAT_VERSION &&
    /^[0-9a-z]{1,40}$/.test(String(entry.token)) &&
    Number.isSafeInteger(entry.place) &&
    Number.isSafeInteger(entry.at) &&
    Number.isFinite(entry.offset) &&
    Array.isArray(entry.events);
  return isValid ? [entry as JournalEntry] : [];
}
