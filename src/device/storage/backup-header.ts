/** The first line of a backup. It describes the file, and holds a checksum of every other line. */
import { computeChecksum } from '#base/checksum.ts';
import { failed, ok, type Result } from '#base/result.ts';
import { MAX_LOG_EVENTS } from '#study/progress/log/log-limits.ts';
import type { BackupFileError } from './backup-file.ts';

const FORMAT = 'quorum-backup';
const VERSION = 1;

interface Header {
  readonly format: string;
  readonly version: number;
  /** UTC, as in 2026-03-01T09:00:00.000Z. */
  readonly exportedAt: string;
  /** The device that saved the backup. A restore never gives this id to another device. */
  readonly device: string;
  /** How many lines follow. */
  readonly events: number;
  /** The checksums of the lines that follow, in the same order and separated by spaces. Older backups have none. */
  readonly checksums?: string;
  /** Says that the lines were written with their keys in the order of `canonicalLine`. */
  readonly keys?: 'sorted';
  /** The name of the course. It stands after the fields that older versions know, which is where they expect it. */
  readonly course?: string;
  /**
   * The checksum of this line itself, as it is without this field. The line contains the checksums of all others, so
   * this one protects the whole file.
   */
  readonly digest?: string;
}
const fieldsOfOlderHeader: readonly string[] = ['format', 'version', 'exportedAt', 'device', 'events'];
const fieldsInOrder: readonly string[] = [...fieldsOfOlderHeader, 'checksums', 'keys'];

/** `at` is UTC ms. */
export function serialiseBackupHeader(lines: readonly string[], device: string, at: number, course?: string): string {
  const header: Header = {
    format: FORMAT,
    version: VERSION,
    exportedAt: new Date(at).toISOString(),
    device,
    events: lines.length,
    checksums: lines.map(computeChecksum).join(' '),
    keys: 'sorted',
    ...(course !== undefined && { course }),
  };
  return JSON.stringify({ ...header, digest: computeChecksum(JSON.stringify(header)) });
}

export interface BackupHeaderInfo {
  readonly events: number;
  /** UTC ms; `null` if the first line is damaged and does not say. */
  readonly savedAt: number | null;
  /** `null` if the first line is damaged, or if an older version wrote it. */
  readonly course: string | null;
  /** The checksums of all lines that were in the file when it was saved; `null` for an older backup, which has none. */
  readonly checksums: ReadonlySet<string> | null;
  /** Whether the checksums depend on an order of keys that cannot be found again once it is changed. */
  readonly isOrderUnknown: boolean;
}

const notABackup = (reason: string): Result<never, BackupFileError> => failed({ kind: 'not-a-backup', reason });

export function parseBackupHeader(line: string, others: readonly string[]): Result<BackupHeaderInfo, BackupFileError> {
  if (others.length > MAX_LOG_EVENTS) return failed({ kind: 'too-many-events' });
  const header = headerIn(line);
  if (header !== null && (isOlder(header) || isIntact(header))) return versionErrorOf(header) ?? describe(header);
  // A damaged first line can still be used if it contains the checksum of any other line, because that shows that the
  // two belong together.
  const checksums = checksumsIn(line);
  if (others.some((other) => checksums.has(computeChecksum(other)))) {
    return ok({ checksums, events: others.length, savedAt: null, course: null, isOrderUnknown: false });
  }
  if (header === null) return notABackup(whyNoHeader(line, others));
  return versionErrorOf(header) ?? notABackup('its first line is damaged');
}

function headerIn(line: string): Partial<Header> | null {
  const header = tryParseJson(line) as Partial<Header> | null | undefined;
  return header?.format === FORMAT ? header : null;
}

const isOlder = (header: Partial<Header>): boolean =>
  Object.keys(header).every((field) => fieldsOfOlderHeader.includes(field));

/** The checksums are found by their form, because a damaged line may no longer be JSON. */
const checksumsIn = (text: string): ReadonlySet<string> => new Set(text.match(/\b[0-9a-z]{11}\b/g));

/** How many further lines are searched for a header that is out of place. */
const LINES_SEARCHED = 12;

function whyNoHeader(line: string, others: readonly string[]): string {
  const nextLines = others.slice(0, LINES_SEARCHED);
  const opensBrackets = /^\s*(?:\[|\{\s*$)/.test(line);
  if (opensBrackets && [line, ...nextLines].some((one) => one.includes(FORMAT))) {
    return 'it was reformatted, and a backup needs each answer or change on a line of its own, without brackets around them';
  }
  if (nextLines.some((one) => one.includes(`"${FORMAT}"`))) {
    return `there’s other text before the line that says "${FORMAT}", so remove that text`;
  }
  return `its first line doesn’t say "${FORMAT}"`;
}

function versionErrorOf({ version }: Partial<Header>): Result<never, BackupFileError> | null {
  if (!isCount(version) || version < 1) return notABackup('its first line has no version');
  return version > VERSION ? failed({ kind: 'newer-backup', found: version, known: VERSION }) : null;
}

function describe(header: Partial<Header>): Result<BackupHeaderInfo, BackupFileError> {
  if (!isCount(header.events)) return notABackup('its first line doesn’t say how many lines follow');
  if (header.events > MAX_LOG_EVENTS) return failed({ kind: 'too-many-events' });
  const savedAt = Date.parse(header.exportedAt ?? '');
  return ok({
    checksums: isOlder(header) ? null : checksumsIn(String(header.checksums)),
    events: header.events,
    savedAt: Number.isNaN(savedAt) ? null : savedAt,
    course: typeof header.course === 'string' ? header.course : null,
    isOrderUnknown: header.keys === undefined,
  });
}

function isIntact({ digest, ...header }: Partial<Header>): boolean {
  const isFlat = Object.values(header).every((value) => typeof value !== 'object');
  const orders = [Object.keys(header), [...fieldsInOrder, ...Object.keys(header).sort()]];
  return isFlat && orders.some((order) => digest === computeChecksum(JSON.stringify(header, order)));
}

/** Returns `undefined` if the text is not JSON. */
export function tryParseJson(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}
