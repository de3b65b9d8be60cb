/**
 * The header is the first line of a backup. It describes the file, and has a checksum for each of the remaining lines.
 */
import { computeChecksum } from '#base/checksum.ts';
import { parseJsonOrNull } from '#base/parse-json.ts';
import { failed, ok, type Result } from '#base/result.ts';
import type { BackupOrigin, CourseName } from '#study/progress/log/course-identity.ts';
import { MAX_LOG_EVENTS } from '#study/progress/log/log-limits.ts';
import type { BackupFileError } from './backup-file.ts';

const FORMAT = 'quorum-backup';
const VERSION = 1;

interface Header {
  readonly format: string;
  readonly version: number;
  /** UTC, as in 2026-03-01T09:00:00.000Z. */
  readonly exportedAt: string;
  /** The ID of the device that saved the backup. A restore never gives this ID to another device. */
  readonly device: string;
  /** The number of lines after the header. */
  readonly events: number;
  /** The checksums of the remaining lines, in order and separated by spaces. Older backups don't have them. */
  readonly checksums?: string;
  /** Present if each line's keys are in the order that `toCanonicalLine` in `backup-text.ts` writes them. */
  readonly keys?: 'sorted';
  /** The course's ID and title, as in `moon: The Moon`. */
  readonly course?: string;
  /** The course that owns the log. Without it, the log may be one that several courses shared. */
  readonly courseId?: string;
  /**
   * The checksum of the header itself, without this field. The header contains every other line's checksum, so the
   * digest protects the whole file.
   */
  readonly digest?: string;
}
/** The fields that a header had before checksums were added. */
const LEGACY_HEADER_FIELDS: readonly string[] = ['format', 'version', 'exportedAt', 'device', 'events'];
const HEADER_FIELD_ORDER: readonly string[] = [...LEGACY_HEADER_FIELDS, 'checksums', 'keys'];

/** Returns the header line for these event lines. `exportedAtMs` is in UTC. */
export function serialiseBackupHeader(
  lines: readonly string[],
  device: string,
  exportedAtMs: number,
  course?: CourseName,
): string {
  const header: Header = {
    format: FORMAT,
    version: VERSION,
    exportedAt: new Date(exportedAtMs).toISOString(),
    device,
    events: lines.length,
    checksums: lines.map(computeChecksum).join(' '),
    keys: 'sorted',
    ...(course && { course: `${course.id}: ${course.title}`, courseId: course.id }),
  };
  return JSON.stringify({ ...header, digest: computeChecksum(JSON.stringify(header)) });
}

/** The course is unknown if the header is damaged. */
export interface BackupHeaderInfo extends Pick<BackupOrigin, 'course' | 'courseId'> {
  /** The number of events that the file should contain. */
  readonly events: number;
  /** In UTC ms. `null` if the header is damaged or has no valid date. */
  readonly savedAt: number | null;
  /**
   * The checksums of all the lines that were in the file when it was saved. `null` for an older backup without
   * checksums.
   */
  readonly checksums: ReadonlySet<string> | null;
  /**
   * True for an older backup whose lines weren't written with sorted keys. If a tool reorders such a line's keys, we
   * can't reconstruct the original line to verify its checksum.
   */
  readonly isKeyOrderUnknown: boolean;
}

const failAsNotABackup = (reason: string): Result<never, BackupFileError> => failed({ kind: 'not-a-backup', reason });

/**
 * Returns the header's contents, or the reason why the file can't be restored. A header is trusted if its digest
 * matches, or if it's too old to have one.
 */
export function parseBackupHeader(
  firstLine: string,
  eventLines: readonly string[],
): Result<BackupHeaderInfo, BackupFileError> {
  if (eventLines.length > MAX_LOG_EVENTS) return failed({ kind: 'too-many-events' });
  const header = tryParseHeader(firstLine);
  if (header !== null && (isLegacyHeader(header) || hasValidDigest(header))) {
    return checkVersion(header) ?? toHeaderInfo(header);
  }
  // A damaged header is still usable if it contains the checksum of any event line, because that shows that it belongs
  // to this file.
  const checksums = findChecksums(firstLine);
  if (eventLines.some((eventLine) => checksums.has(computeChecksum(eventLine)))) {
    return ok({
      checksums,
      events: eventLines.length,
      savedAt: null,
      course: null,
      courseId: null,
      isKeyOrderUnknown: false,
    });
  }
  if (header === null) return failAsNotABackup(explainMissingHeader(firstLine, eventLines));
  return checkVersion(header) ?? failAsNotABackup('its first line is damaged');
}

function tryParseHeader(line: string): Partial<Header> | null {
  const header = parseJsonOrNull(line) as Partial<Header> | null;
  return header?.format === FORMAT ? header : null;
}

const isLegacyHeader = (header: Partial<Header>): boolean =>
  Object.keys(header).every((field) => LEGACY_HEADER_FIELDS.includes(field));

/** Finds everything that looks like a checksum (11 base-36 digits), because a damaged header may not be valid JSON. */
const findChecksums = (text: string): ReadonlySet<string> => new Set(text.match(/\b[0-9a-z]{11}\b/g));

/** How many lines after the first are searched for a misplaced header. */
const MAX_HEADER_SEARCH_LINES = 12;

function explainMissingHeader(firstLine: string, eventLines: readonly string[]): string {
  const nextLines = eventLines.slice(0, MAX_HEADER_SEARCH_LINES);
  const looksReformatted = /^\s*(?:\[|\{\s*$)/.test(firstLine);
  if (looksReformatted && [firstLine, ...nextLines].some((candidate) => candidate.includes(FORMAT))) {
    return 'it was reformatted, and a backup needs each answer or change on a line of its own, without brackets around them';
  }
  if (nextLines.some((candidate) => candidate.includes(`"${FORMAT}"`))) {
    return `there’s other text before the line that says "${FORMAT}", so remove that text`;
  }
  return `its first line doesn’t say "${FORMAT}"`;
}

/** Returns a failure if the format version is invalid or too new, or `null` if we can read it. */
function checkVersion({ version }: Partial<Header>): Result<never, BackupFileError> | null {
  if (!isCount(version) || version < 1) return failAsNotABackup('its first line has no version');
  return version > VERSION ? failed({ kind: 'newer-backup', found: version, known: VERSION }) : null;
}

function toHeaderInfo(header: Partial<Header>): Result<BackupHeaderInfo, BackupFileError> {
  if (!isCount(header.events)) return failAsNotABackup('its first line doesn’t say how many lines follow');
  if (header.events > MAX_LOG_EVENTS) return failed({ kind: 'too-many-events' });
  const savedAt = Date.parse(header.exportedAt ?? '');
  return ok({
    checksums: isLegacyHeader(header) ? null : findChecksums(String(header.checksums)),
    events: header.events,
    savedAt: Number.isNaN(savedAt) ? null : savedAt,
    course: parseCourseName(header.course),
    courseId: typeof header.courseId === 'string' ? header.courseId : null,
    isKeyOrderUnknown: header.keys === undefined,
  });
}

function parseCourseName(name: unknown): CourseName | null {
  const [, id, title] = /^(\S+): (.*)$/s.exec(String(name)) ?? [];
  return id === undefined || title === undefined ? null : { id, title };
}

function hasValidDigest({ digest, ...header }: Partial<Header>): boolean {
  // The `keyOrder` list also filters the keys of nested objects, so the checksum wouldn't cover their contents.
  const isFlat = Object.values(header).every((value) => typeof value !== 'object');
  // A tool may have reordered the keys, so try the original order as well as the current one.
  const keyOrders = [Object.keys(header), [...HEADER_FIELD_ORDER, ...Object.keys(header).sort()]];
  return isFlat && keyOrders.some((keyOrder) => digest === computeChecksum(JSON.stringify(header, keyOrder)));
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}
