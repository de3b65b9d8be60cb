/**
 * Writes and reads a backup, which is a text file: the first line describes the file, and each other line is an event.
 * The first line also holds a checksum of every other line, so that we can recognise a damaged line and still trust the
 * rest. Older versions of the app can read the file too, because they ignore what they do not know in the first line.
 */
import { computeChecksum } from '#base/checksum.ts';
import { failed, ok, type Result } from '#base/result.ts';
import type { LogEvent } from '#study/progress/log/event.ts';
import { MAX_EVENT_CHARACTERS } from '#study/progress/log/log-limits.ts';
import type { BackupFileError } from './backup-file.ts';
import { tryParseJson, parseBackupHeader, serialiseBackupHeader, type BackupHeaderInfo } from './backup-header.ts';

/**
 * Twice the longest event, which leaves more than enough room for its head, if a tool has written each of its characters
 * as an escape of six.
 */
const LONGEST_LINE_CHARACTERS = 12 * MAX_EVENT_CHARACTERS;

/** A line of a backup that does not enter the log, because it is damaged or contradicts another event. */
export interface SkippedBackupLine {
  /** Its position in the file, counted from 1. */
  readonly line: number;
  /** Why, as the end of a sentence that begins with "Line 7 was left out:". */
  readonly reason: string;
  /** The whole line, so that the learner can keep what was left out. */
  readonly text: string;
}

export interface BackupLine {
  readonly line: number;
  readonly text: string;
  readonly event: LogEvent;
}

export interface BackupContents {
  readonly lines: readonly BackupLine[];
  readonly leftOut: readonly SkippedBackupLine[];
  /**
   * How many events are missing because the end of the file was cut off. The first line says how many there should be.
   */
  readonly missing: number;
}

/** What a file says about itself. */
export interface BackupSummary extends Pick<BackupHeaderInfo, 'events' | 'savedAt' | 'course'> {
  /** How many different sections and cards its events are about. */
  readonly sections: number;
  readonly cards: number;
  readonly hasOwnCards: boolean;
  /** The ids of the sections and questions that its events are about. */
  readonly studied: readonly string[];
}

/** `at` is UTC ms. */
export function serialiseBackup(log: readonly LogEvent[], device: string, at: number, course?: string): string {
  const lines = log.map(canonicalLine);
  return [serialiseBackupHeader(lines, device, at, course), ...lines, ''].join('\n');
}

const headFields: readonly string[] = ['id', 'device', 'seq', 'at', 'offset', 'tick'];

/** The head comes first and all other keys are sorted, so the line can be made again whatever a tool has done to it. */
function canonicalLine(event: LogEvent): string {
  const { id, device, seq, at, offset, tick, kind, ...body } = event;
  return JSON.stringify({ id, device, seq, at, offset, tick, kind, ...(sorted(body) as object) });
}

function sorted(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(sorted);
  const entries = Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1));
  return Object.fromEntries(entries.map(([key, inner]) => [key, sorted(inner)]));
}

/** Parses only the first line and scans the rest for ids, so that a large file does not block the page. */
export function summariseBackup(text: string): Result<BackupSummary, BackupFileError> {
  const [first = '', ...others] = linesOf(text).map((line) => line.text);
  const described = parseBackupHeader(first, others);
  if (!described.ok) return described;
  const { events, savedAt, course } = described.value;
  const idsIn = (field: string): readonly string[] => {
    const quoted = Array.from(text.matchAll(new RegExp(`"${field}": ?("[^"]+")`, 'g')), ([, id = '']) => id);
    // A tool may have written some characters as escapes.
    return [...new Set(quoted)].map((id) => (tryParseJson(id) as string | undefined) ?? id);
  };
  const sections = idsIn('section');
  return ok({
    events,
    savedAt,
    course,
    hasOwnCards: /"of": ?"ownCard"/.test(text),
    sections: sections.length,
    cards: idsIn('card').length,
    studied: [...sections, ...idsIn('item')],
  });
}

const CHARACTERS_PER_SLICE = 200_000;

type Validate = (value: unknown) => Result<LogEvent, string>;

/**
 * Reads every undamaged line. `validateEvent` returns the event, or the reason why a value is not an event. `onSlice`
 * is called now and then with the fraction that has been read, 0 to 1, and reading continues when its promise resolves.
 */
export async function parseBackup(
  whole: string,
  validateEvent: Validate,
  onSlice: (fraction: number) => Promise<void>,
): Promise<Result<BackupContents, BackupFileError>> {
  const [first, ...others] = linesOf(whole);
  const described = parseBackupHeader(
    first?.text ?? '',
    others.map(({ text }) => text),
  );
  if (!described.ok) return described;
  const lines: BackupLine[] = [];
  const leftOut: SkippedBackupLine[] = [];
  let sinceSlice = 0;
  for (const [index, { line, text }] of others.entries()) {
    const event = readEvent(text, described.value, validateEvent);
    if (event.ok) lines.push({ line, text, event: event.value });
    else leftOut.push({ line, text, reason: event.error });
    sinceSlice += text.length;
    if (sinceSlice < CHARACTERS_PER_SLICE) continue;
    sinceSlice = 0;
    await onSlice(index / others.length);
  }
  return ok({ lines, leftOut, missing: Math.max(0, described.value.events - others.length) });
}

/** The lines that are not blank, with their numbers. Accepts every kind of line ending, and a byte order mark. */
function linesOf(whole: string): readonly { readonly line: number; readonly text: string }[] {
  return whole
    .replace(/^\uFEFF/, '')
    .split(/\r\n|\r|\n/)
    .flatMap((text, index) => (text.trim() === '' ? [] : [{ line: index + 1, text }]));
}

function readEvent(
  line: string,
  { checksums, isOrderUnknown }: BackupHeaderInfo,
  validate: Validate,
): Result<LogEvent, string> {
  const read = parseEvent(line, validate);
  if (checksums === null || checksums.has(computeChecksum(line))) return read;
  if (read.ok) {
    // Tools change spaces, escapes and the order of keys, and some write an accent as a character of its own.
    const spellings = [canonicalLine(read.value), JSON.stringify(read.value)];
    const saved = [...spellings, ...spellings.map((one) => one.normalize())].find((one) =>
      checksums.has(computeChecksum(one)),
    );
    if (saved !== undefined) return parseEvent(saved, validate);
    // No damage moves keys around, so a tool has done it. The line is then checked like one without a checksum.
    const keys = Object.keys(read.value);
    if (isOrderUnknown && headFields.some((field, index) => keys[index] !== field)) return read;
  }
  return failed('it was changed after it was saved');
}

function parseEvent(line: string, validate: Validate): Result<LogEvent, string> {
  const value = line.length > LONGEST_LINE_CHARACTERS ? null : tryParseJson(line);
  const read = value === undefined ? failed('it’s truncated or corrupted') : validate(value);
  const longest = 2 * MAX_EVENT_CHARACTERS;
  const isTooLong = line.length > longest && (!read.ok || JSON.stringify(read.value).length > longest);
  return isTooLong ? failed('it’s longer than anything Quorum saves') : read;
}
