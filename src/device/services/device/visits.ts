/**
 * Keeps one record for each visit to a section, a check, an outage or a round of practice: the place, and whatever is not
 * submitted yet. The records are in `localStorage`, because a write there is finished before the page can be closed. No backup or sync has them.
 */
import { computeChecksum } from '#base/checksum.ts';
import { writeWebStorage } from './web-storage.ts';
import type { HistoryStateKey, NavigationService } from './navigation-service.ts';
import { storageName } from './storage-names.ts';

export interface VisitRecord<Visit> {
  /** `undefined` if there is no visit, or if its content has changed since. */
  readonly read: () => Visit | undefined;
  readonly save: (visit: Visit) => void;
  /** Whether this entry of the browser's history has had the visit before, as it has after Back or a reload. */
  readonly isReturn: () => boolean;
}

/** Raise this when a kind of visit gets another shape, so that the older records are dropped. */
const FORMAT = 1;

const IS_VISITED: HistoryStateKey<boolean> = { name: 'isVisited' };

/** The records that the browser has refused to store, which last as long as the page. */
const inMemory = new Map<string, string>();

/** `subject` says what is visited, for example `section <id>`. `content` is everything that the visit refers to. */
export function openVisitRecord<Visit>(
  navigation: NavigationService,
  subject: string,
  content: unknown,
): VisitRecord<Visit> {
  const key = keyPrefix() + subject;
  let digest: string | undefined;
  /** Covers the visit too, so that a damaged record is dropped like an outdated one. */
  const checksumWith = (json: string): string =>
    computeChecksum((digest ??= computeContentDigest([FORMAT, content])) + json);
  const isReturn = (): boolean => navigation.entryState(IS_VISITED) === true;
  return {
    isReturn,
    read: () => {
      const [, checksum, json = ''] = /^(\w+) (.*)$/s.exec(storedText(key) ?? '') ?? [];
      return checksum && checksum === checksumWith(json) ? (JSON.parse(json) as Visit) : undefined;
    },
    save: (visit) => {
      const json = JSON.stringify(visit);
      store(key, `${checksumWith(json)} ${json}`);
      if (!isReturn()) navigation.setEntryState(IS_VISITED, true);
    },
  };
}

export const computeContentDigest = (content: unknown): string => computeChecksum(JSON.stringify(content));

export function removeAllVisits(): void {
  inMemory.clear();
  // The first question keeps its tries as a bare text, so that the first page need not load this file.
  writeWebStorage('localStorage', 'firstTries', null);
  try {
    for (const key of Object.keys(localStorage)) if (key.startsWith(keyPrefix())) localStorage.removeItem(key);
  } catch {
    // A browser that allows no storage has no records.
  }
}

const keyPrefix = (): string => `${storageName('visits')}.`;

function storedText(key: string): string | null {
  try {
    return inMemory.get(key) ?? localStorage.getItem(key);
  } catch {
    return null;
  }
}

function store(key: string, text: string): void {
  try {
    localStorage.setItem(key, text);
    inMemory.delete(key);
  } catch {
    inMemory.set(key, text);
  }
}
