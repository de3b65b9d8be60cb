/**
 * Stores one record per visit to a section, check, outage or practice round, with the learner's position and any
 * unsubmitted work. The records are in `localStorage`, because its writes finish before the page can be closed. They
 * aren't backed up or synced.
 */
import { computeChecksum } from '#base/checksum.ts';
import type { HistoryStateKey, NavigationService } from './navigation-service.ts';
import { openStoredRecords } from './web-storage.ts';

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

const records = openStoredRecords('visits');

/**
 * `subject` identifies what's being visited, such as `section <id>`. `content` is everything that the visit refers to.
 * If it changes, the saved visit is ignored.
 */
export function openVisitRecord<Visit>(
  navigation: NavigationService,
  subject: string,
  content: unknown,
): VisitRecord<Visit> {
  let contentDigest: string | undefined;
  /** Covers both the content and the visit, so that a corrupt record is discarded just like an outdated one. */
  const computeRecordChecksum = (json: string): string =>
    computeChecksum((contentDigest ??= computeContentDigest([FORMAT_VERSION, content])) + json);
  const isReturn = (): boolean => navigation.entryState(IS_VISITED) === true;
  return {
    isReturn,
    read: () => {
      // A record is a checksum, a space and the visit's JSON.
      const [, checksum, json = ''] = /^(\w+) (.*)$/s.exec(records.read(subject) ?? '') ?? [];
      return checksum && checksum === computeRecordChecksum(json) ? (JSON.parse(json) as Visit) : undefined;
    },
    save: (visit) => {
      const json = JSON.stringify(visit);
      records.write(subject, `${computeRecordChecksum(json)} ${json}`);
      if (!isReturn()) navigation.setEntryState(IS_VISITED, true);
    },
  };
}

export const computeContentDigest = (content: unknown): string => computeChecksum(JSON.stringify(content));
