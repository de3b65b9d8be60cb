/**
 * Serialises and parses backups. A backup is a text file with a header on the first line and one event on each
 * remaining line. The header has a checksum for each event line, so we can detect a damaged line and still trust the
 * rest. Unknown header fields are ignored, so a field can be added without changing the format's version.
 */
import { computeChecksum } from '#base/checksum.ts';
import { parseJsonOrNull } from '#base/parse-json.ts';
import { failed, ok, type Result } from '#base/result.ts';
import { CONTENT_ID_FIELDS, type BackupOrigin, type CourseName } from '#study/progress/log/course-identity.ts';
import type { LogEvent } from '#study/progress/log/event.ts';
import { MAX_EVENT_CHARACTERS } from '#study/progress/log/log-limits.ts';
import type { BackupFileError } from './backup-file.ts';
import { parseBackupHeader, serialiseBackupHeader, type BackupHeaderInfo } from './backup-header.ts';

/**
 * Longer lines aren't parsed. An event may be up to twice `MAX_EVENT_CHARACTERS`, which leaves plenty of room for its
 * head fields. We multiply that by six, in case a tool has written every character as a six-character Unicode escape.
 */
const MAX_LINE_CHARACTERS = 12 * MAX_EVENT_CHARACTERS;

/** A backup line that isn't added to the log, because it's damaged or conflicts with another event. */
export interface SkippedBackupLine {
  /** The line number, starting from 1. */
  readonly line: number;
  /** Completes a sentence that starts "Line 7 was left out:". */
  readonly reason: string;
  /** The whole line, so that the learner can save what was skipped. */
  readonly text: string;
}

export interface BackupLine {
  /** The line number, starting from 1. */
  readonly line: number;
  readonly text: string;
  readonly event: LogEvent;
}

export interface BackupContents {
  /** The valid lines. */
  readonly lines: readonly BackupLine[];
  readonly leftOut: readonly SkippedBackupLine[];
  /** The number of events that are missing because the file was truncated, based on the count in the header. */
  readonly missing: number;
}

/** An overview of a backup, from its header and a quick scan of its text. */
export interface BackupOverview extends Pick<BackupHeaderInfo, 'events' | 'savedAt'>, BackupOrigin {
  /** The number of events that are missing or incomplete because the file was truncated. */
  readonly missing: number;
  /** The number of distinct cards that the events refer to. */
  readonly cards: number;
  readonly hasOwnCards: boolean;
}

/** Returns the text of a backup file. `exportedAtMs` is in UTC. */
export function serialiseBackup(
  log: readonly LogEvent[],
  device: string,
  exportedAtMs: number,
  course?: CourseName,
): string {
  const lines = log.map(toCanonicalLine);
  return [serialiseBackupHeader(lines, device, exportedAtMs, course), ...lines, ''].join('\n');
}

const EVENT_HEAD_FIELDS: readonly string[] = ['id', 'device', 'seq', 'at', 'offset', 'tick'];

/**
 * Serialises an event with its head fields first and all other keys sorted, so that the exact line can be reproduced
 * however a tool has reformatted it.
 */
function toCanonicalLine(event: LogEvent): string {
  const { id, device, seq, at, offset, tick, kind, ...body } = event;
  return JSON.stringify({ id, device, seq, at, offset, tick, kind, ...(sortKeysDeep(body) as object) });
}

function sortKeysDeep(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(sortKeysDeep);
  const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(entries.map(([key, child]) => [key, sortKeysDeep(child)]));
}

/** Only parses the header, and scans the remaining lines for IDs, so that a large file doesn't block the page. */
export function summariseBackup(text: string): Result<BackupOverview, BackupFileError> {
  const [firstLine = '', ...eventLines] = splitLines(text).map((line) => line.text);
  const header = parseBackupHeader(firstLine, eventLines);
  if (!header.ok) return header;
  const { events, savedAt, course, courseId } = header.value;
  const isLastLineCut = parseJsonOrNull(eventLines.at(-1) ?? '{}') === null;
  const findDistinctIds = (field: string): readonly string[] => {
    const quotedIds = Array.from(text.matchAll(new RegExp(`"${field}": ?("[^"]+")`, 'g')), ([, id = '']) => id);
    // Parse each ID, because a tool may have escaped some of its characters.
    return [...new Set(quotedIds)].map((id) => (parseJsonOrNull(id) as string | null) ?? id);
  };
  return ok({
    events,
    savedAt,
    course,
    courseId,
    hasOwnCards: /"of": ?"ownCard"/.test(text),
    missing: Math.max(0, events - eventLines.length + Number(isLastLineCut)),
    cards: findDistinctIds('card').length,
    contentIds: CONTENT_ID_FIELDS.flatMap(findDistinctIds),
  });
}

const CHARACTERS_PER_SLICE = 200_000;

type EventValidator = (value: unknown) => Result<LogEvent, string>;

/**
 * Parses every undamaged line. `validate` returns the event, or the reason why a value isn't an event. `onSlice` is
 * called periodically with the fraction parsed so far, from 0 to 1, and parsing continues when its promise resolves.
 * If there's a `linePattern`, lines that don't match it are ignored.
 */
export async function parseBackup(
  fileText: string,
  validate: EventValidator,
  onSlice: (fraction: number) => Promise<void>,
  linePattern?: RegExp,
): Promise<Result<BackupContents, BackupFileError>> {
  const [firstLine, ...eventLines] = splitLines(fileText);
  const header = parseBackupHeader(
    firstLine?.text ?? '',
    eventLines.map(({ text }) => text),
  );
  if (!header.ok) return header;
  const lines: BackupLine[] = [];
  const leftOut: SkippedBackupLine[] = [];
  let charactersInSlice = 0;
  for (const [index, { line, text }] of eventLines.entries()) {
    if (linePattern?.test(text) === false) continue;
    const event = parseAndVerifyEvent(text, header.value, validate);
    if (event.ok) lines.push({ line, text, event: event.value });
    else leftOut.push({ line, text, reason: event.error });
    charactersInSlice += text.length;
    if (charactersInSlice < CHARACTERS_PER_SLICE) continue;
    charactersInSlice = 0;
    await onSlice(index / eventLines.length);
  }
  return ok({ lines, leftOut, missing: Math.max(0, header.value.events - eventLines.length) });
}

/** Returns the non-blank lines with their line numbers. Accepts any kind of line ending, and a byte order mark. */
function splitLines(fileText: string): readonly { readonly line: number; readonly text: string }[] {
  return fileText
    .replace(/^\uFEFF/, '')
    .split(/\r\n|\r|\n/)
    .flatMap((text, index) => (text.trim() === '' ? [] : [{ line: index + 1, text }]));
}

/**
 * Returns the line's event, or the reason to skip the line. The line must match one of the header's checksums, if there
 * are any, either as it is or once a tool's reformatting has been reversed.
 */
function parseAndVerifyEvent(
  lineText: string,
  { checksums, isKeyOrderUnknown }: BackupHeaderInfo,
  validate: EventValidator,
): Result<LogEvent, string> {
  const parseResult = parseEvent(lineText, validate);
  if (checksums === null || checksums.has(computeChecksum(lineText))) return parseResult;
  if (parseResult.ok) {
    // Tools can change whitespace, escapes and key order, and some decompose accented characters, so try to reconstruct
    // the line as it was saved.
    const serialisations = [toCanonicalLine(parseResult.value), JSON.stringify(parseResult.value)];
    const originalLine = [...serialisations, ...serialisations.map((candidate) => candidate.normalize())].find(
      (candidate) => checksums.has(computeChecksum(candidate)),
    );
    if (originalLine !== undefined) return parseEvent(originalLine, validate);
    // Corruption doesn't reorder keys, so if the head fields have moved, a tool did it. In an older backup we can't
    // restore the original order, so accept the line without a checksum.
    const keys = Object.keys(parseResult.value);
    if (isKeyOrderUnknown && EVENT_HEAD_FIELDS.some((field, index) => keys[index] !== field)) return parseResult;
  }
  return failed('it was changed after it was saved');
}

function parseEvent(lineText: string, validate: EventValidator): Result<LogEvent, string> {
  // An overlong line isn't parsed, and fails `isTooLong` below.
  const value = lineText.length > MAX_LINE_CHARACTERS ? null : parseJsonOrNull(lineText);
  const parseResult = value === null ? failed('it’s truncated or corrupted') : validate(value);
  const maxEventLength = 2 * MAX_EVENT_CHARACTERS;
  // Escapes can make a valid line longer than its event, so measure the event again without them.
  const isTooLong =
    lineText.length > maxEventLength && (!parseResult.ok || JSON.stringify(parseResult.value).length > maxEventLength);
  return isTooLong ? failed('it’s longer than anything Quorum saves') : parseResult;
}
