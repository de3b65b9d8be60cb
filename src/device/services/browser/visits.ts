/**
 * Stores one record per visit to a section, check, outage or practice round, with the learner's position and any
 * unsubmitted work. The records are in `localStorage`, because its writes finish before the page can be closed. They
 * aren't backed up or synced.
 */
import { computeChecksum } from '#base/checksum.ts';
import { openWritableStorage, writeWebStorage } from './web-storage.ts';
import type { HistoryStateKey, NavigationService } from './navigation-service.ts';
import { storageName } from './storage-names.ts';

export interface VisitRecord<Visit> {
  /** Returns `undefined` if no visit was saved, if the record is corrupt, or if the content has changed since. */
  readonly read: () => Visit | undefined;
  readonly save: (visit: Visit) => void;
  /** Whether the visit has already been saved from this history entry, as it has after Back or a reload. */
  readonly isReturn: () => boolean;
}

/** Increment this when the shape of any kind of visit changes, so that older records are discarded. */
const FORMAT_VERSION = 1;

const IS_VISITED: HistoryStateKey<boolean> = { name: 'isVisited' };

/** Records that couldn't be written to `localStorage`. They last until the page is closed. */
const inMemoryRecords = new Map<string, string>();

/**
 * `subject` identifies what's being visited, such as `section <id>`. `content` is everything that the visit refers to.
 * If it changes, the saved visit is ignored.
 */
export function openVisitRecord<Visit>(
  navigation: NavigationService,
  subject: string,
  content: unknown,
): VisitRecord<Visit> {
  const key = getKeyPrefix() + subject;
  let contentDigest: string | undefined;
  /** Covers both the content and the visit, so that a corrupt record is discarded just like an outdated one. */
  const computeRecordChecksum = (json: string): string =>
    computeChecksum((contentDigest ??= computeContentDigest([FORMAT_VERSION, content])) + json);
  const isReturn = (): boolean => navigation.entryState(IS_VISITED) === true;
  return {
    isReturn,
    read: () => {
      // A record is a checksum, a space and the visit's JSON.
      const [, checksum, json = ''] = /^(\w+) (.*)$/s.exec(readRecord(key) ?? '') ?? [];
      return checksum && checksum === computeRecordChecksum(json) ? (JSON.parse(json) as Visit) : undefined;
    },
    save: (visit) => {
      const json = JSON.stringify(visit);
      writeRecord(key, `${computeRecordChecksum(json)} ${json}`);
      if (!isReturn()) navigation.setEntryState(IS_VISITED, true);
    },
  };
}

export const computeContentDigest = (content: unknown): string => computeChecksum(JSON.stringify(content));

export function removeAllVisits(): void {
  inMemoryRecords.clear();
  // The course's first question stores its attempts as a plain string, so that the first page doesn't have to load this
  // module.
  writeWebStorage('localStorage', 'firstTries', null);
  try {
    for (const key of Object.keys(localStorage)) if (key.startsWith(getKeyPrefix())) localStorage.removeItem(key);
  } catch {
    // If the browser blocks storage, there are no records to remove.
  }
}

const getKeyPrefix = (): string => `${storageName('visits')}.`;

function readRecord(key: string): string | null {
  try {
    return inMemoryRecords.get(key) ?? localStorage.getItem(key);
  } catch {
    return null;
  }
}

function writeRecord(key: string, text: string): void {
  try {
    openWritableStorage('localStorage').setItem(key, text);
    inMemoryRecords.delete(key);
  } catch {
    inMemoryRecords.set(key, text);
  }
}
