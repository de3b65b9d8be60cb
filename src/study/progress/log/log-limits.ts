import type { EventBody, WritingEdit } from './event.ts';

/** The longest event that the log accepts, as a line of JSON. Nobody types that much in one answer. */
export const MAX_EVENT_CHARACTERS = 100_000;

/** The longest text that a learner can write for one side of a card. */
export const MAX_OWN_WORDS_CHARACTERS = 5000;

/** The longest id, key or name of a field. */
export const MAX_IDENTIFIER_CHARACTERS = 200;

/** The most events that a log can hold: enough for five hundred answers a day for five years. */
export const MAX_LOG_EVENTS = 1_000_000;

/** A backup has more than `MOST_EVENTS` events, or the log would have after a merge. */
export interface TooManyEventsError {
  readonly kind: 'too-many-events';
}

/** The largest backup that is read. It has room for a full log of answers, or for more than ten of the largest imports. */
export const MAX_BACKUP_BYTES = 400_000_000;

/** Devices number their events from 1 and never get near this limit, so a larger number must be forged. */
export const MAX_SEQ = 1_000 * MAX_LOG_EVENTS;

/** No time zone is further from UTC than this. */
export const MAX_UTC_OFFSET_MINUTES = 18 * 60;

/**
 * The most clock corrections that a log accepts. There is a limit because a replay compares every event with each of
 * them.
 */
export const MAX_CLOCK_CORRECTIONS = 1_000;

/**
 * Returns why an event must not enter the log, or `null` if it may. Every event in the log must survive a backup, and
 * JSON turns numbers that are not finite into `null`.
 */
export function checkEventLimits(body: EventBody): string | null {
  let isFinite = true;
  const text = JSON.stringify(body, (_key, value: unknown) => {
    if (typeof value === 'number' && !Number.isFinite(value)) isFinite = false;
    return value;
  });
  if (!isFinite) return `a number in ${body.kind} is not finite`;
  if (body.kind === 'textsWritten' && !body.edits.every(hasFitNames)) {
    return `a name in ${body.kind} is empty or longer than ${MAX_IDENTIFIER_CHARACTERS} characters`;
  }
  if (text.length > MAX_EVENT_CHARACTERS) {
    return `${body.kind} is longer than ${MAX_EVENT_CHARACTERS} characters`;
  }
  return null;
}

const hasFitNames = ({ key, texts = {} }: WritingEdit): boolean =>
  [key, ...Object.keys(texts)].every(({ length }) => length > 0 && length <= MAX_IDENTIFIER_CHARACTERS);
