/**
 * The journal is the waiting room of the log. It keeps what a learner has done until it is in the log, so that nothing
 * is lost if they leave or reload the page, or if the device is full. The journal is in `localStorage`, because a write
 * there is finished before the page can be closed. Every entry has its own key, so that tabs cannot overwrite each
 * other's entries.
 */
import type { Instant } from '#study/scheduling/study-day.ts';
import type { PendingEvent } from './pending-event.ts';

export interface JournalEntry extends Instant {
  /**
   * Random. The log accepts each token only once, so any tab can safely write an entry that another tab has left
   * behind.
   */
  readonly token: string;
  /** Entries are written to the log in the order of this number. */
  readonly place: number;
  /** These events are written to the log together, or not at all. */
  readonly events: readonly PendingEvent[];
}

export interface Journal {
  /** Adds events that happened at `time`. */
  readonly add: (events: readonly PendingEvent[], time: Instant) => JournalEntry;
  /**
   * The entries that are not in the log yet, in the order in which they happened. Entries in a format that this version
   * does not know are left alone.
   */
  readonly entries: () => readonly JournalEntry[];
  /** Removes an entry that is now in the log, or that a newer entry replaces. */
  readonly remove: (entry: JournalEntry) => void;
  /**
   * Tries again to store the entries that had no room. Returns false if a reload would still lose some, because the
   * browser denies storage or is full.
   */
  readonly survivesReload: () => boolean;
  readonly clear: () => void;
}

interface Dependencies {
  /** The beginning of every key in this deployment's journal. */
  readonly name: string;
  /** Throws if the browser allows no storage. */
  readonly storage: () => Storage;
  readonly newToken: () => string;
}

/**
 * Increase this number if an older version could misunderstand an entry. Later versions must still read all earlier
 * formats.
 */
const FORMAT = 1;

export function createJournal({ name, storage, newToken }: Dependencies): Journal {
  const prefix = `${name}.`;
  /** The entries that could not be stored. */
  const inMemory = new Map<string, JournalEntry>();

  /** Returns the result of `run`, or `fallback` if the browser denies storage or has no room. */
  const unlessDenied = <Value>(run: (area: Storage) => Value, fallback: Value): Value => {
    try {
      return run(storage());
    } catch {
      return fallback;
    }
  };

  const store = (entry: JournalEntry): boolean =>
    unlessDenied((area) => {
      area.setItem(prefix + entry.token, JSON.stringify({ format: FORMAT, ...entry }));
      return true;
    }, false);

  const entries = () => {
    const stored = unlessDenied((area) => keysIn(area, prefix).flatMap((key) => parseEntry(area.getItem(key))), []);
    return [...stored, ...inMemory.values()].sort((one, other) => one.place - other.place || one.at - other.at);
  };

  return {
    entries,
    add: (events, time) => {
      const index = 1 + (entries().at(-1)?.place ?? 0);
      const entry = { token: newToken(), place: index, ...time, events };
      if (!store(entry)) inMemory.set(entry.token, entry);
      return entry;
    },
    remove: ({ token }) => {
      inMemory.delete(token);
      unlessDenied((area) => area.removeItem(prefix + token), undefined);
    },
    survivesReload: () => {
      for (const entry of inMemory.values()) if (store(entry)) inMemory.delete(entry.token);
      return inMemory.size === 0;
    },
    clear: () => {
      inMemory.clear();
      unlessDenied((area) => {
        for (const key of keysIn(area, prefix)) area.removeItem(key);
      }, undefined);
    },
  };
}

function keysIn(area: Storage, prefix: string): readonly string[] {
  const keys = Array.from({ length: area.length }, (_, index) => area.key(index) ?? '');
  return keys.filter((key) => key.startsWith(prefix));
}

/** Returns no entry if the text has a format that this version does not know. */
function parseEntry(text: string | null): readonly JournalEntry[] {
  try {
    const found = JSON.parse(text ?? '') as Partial<JournalEntry & { format: number }> | null;
    const isKnown =
      found?.format === FORMAT &&
      /^[0-9a-z]{1,40}$/.test(String(found.token)) &&
      Number.isSafeInteger(found.place) &&
      Number.isSafeInteger(found.at) &&
      Number.isFinite(found.offset) &&
      Array.isArray(found.events);
    return isKnown ? [found as JournalEntry] : [];
  } catch {
    return [];
  }
}
