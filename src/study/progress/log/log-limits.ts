import type { EventBody, WritingEdit } from './event.ts';

/** The maximum length of an event, as a line of JSON. It's far more than anyone types in one answer. */
export const MAX_EVENT_CHARACTERS = 100_000;

/** The maximum length of the text that a learner can write for one side of a card, or for its tags. */
export const MAX_OWN_WORDS_CHARACTERS = 5000;

/** The maximum length of an ID, key or field name. */
export const MAX_IDENTIFIER_CHARACTERS = 200;

/** Enough for 500 answers a day for five years. */
export const MAX_LOG_EVENTS = 1_000_000;

/** A backup has more than `MAX_LOG_EVENTS` events, or merging would take the log over that limit. */
export interface TooManyEventsError {
  readonly kind: 'too-many-events';
}

/** Larger backups aren't read. This is enough for a full log of answers, or more than ten of the largest imports. */
export const MAX_BACKUP_BYTES = 400_000_000;

/**
 * The largest sequence number (`seq`) that an event may have. Devices number their events from 1 and never get near
 * this limit, so a larger number must be forged.
 */
export const MAX_SEQ = 1_000 * MAX_LOG_EVENTS;

/** No time zone is further from UTC than this. */
export const MAX_UTC_OFFSET_MINUTES = 18 * 60;

/** Clock corrections are limited because a replay compares every event with each of them. */
export const MAX_CLOCK_CORRECTIONS = 1_000;

/**
 * Returns the reason why an event can't be logged, or `null` if it's valid. Every event has to survive a round trip
 * through a backup, and JSON turns non-finite numbers into `null`.
 */
export function checkEventLimits(body: EventBody): string | null {
  let areNumbersFinite = true;
  const json = JSON.stringify(body, (_key, value: unknown) => {
    if (typeof value === 'number' && !Number.isFinite(value)) areNumbersFinite = false;
    return value;
  });
  if (!areNumbersFinite) return `a number in ${body.kind} is not finite`;
  if (body.kind === 'textsWritten' && !body.edits.every(hasValidNameLengths)) {
    return `a name in ${body.kind} is empty or longer than ${MAX_IDENTIFIER_CHARACTERS} characters`;
  }
  if (json.length > MAX_EVENT_CHARACTERS) {
    return `${body.kind} is longer than ${MAX_EVENT_CHARACTERS} characters`;
  }
  return null;
}

const hasValidNameLengths = ({ key, texts = {} }: WritingEdit): boolean =>
  [key, ...Object.keys(texts)].every(({ length }) => length > 0 && length <= MAX_IDENTIFIER_CHARACTERS);
