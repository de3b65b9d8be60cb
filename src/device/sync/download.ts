/** Reads the files that are new or have changed, and merges their events into the log. */
import { failed, ok, type Result } from '#base/result.ts';
import type { LogEvent } from '#study/progress/log/event.ts';
import { validateEvent } from '#device/storage/event-schema.ts';
import { parseSyncFileName } from './file-names.ts';
import { CHARACTERS_PER_MERGE, MAX_SYNC_DOWNLOAD_BYTES, MAX_APPENDABLE_FILE_CHARACTERS } from './sync-limits.ts';
import { downloadAndUnseal } from './download-and-unseal.ts';
import type { RemoteResult, RemoteFile } from './remote.ts';
import { unseal } from './sealing.ts';
import {
  getKnownFileIds,
  type KnownFile,
  toDeviceSyncError,
  type SyncError,
  type SyncDependencies,
} from './sync-types.ts';

/** A year of daily use leaves about a hundred files, and a new device should not wait for each of them in turn. */
const DOWNLOADS_AT_ONCE = 8;

interface Downloaded {
  readonly file: KnownFile;
  readonly events: readonly LogEvent[];
  readonly characters: number;
}

/** Resolves with what is now known about each of the `listed` files. */
export async function downloadEvents(
  parts: SyncDependencies,
  device: string,
  listed: readonly RemoteFile[],
  remembered: readonly KnownFile[],
  onAdded: (count: number) => void,
): Promise<Result<readonly KnownFile[], SyncError>> {
  const versions = new Map(listed.map(({ name, version }) => [name, version]));
  const known = new Map(
    remembered.flatMap((file) => (versions.get(file.name) === file.version ? [[file.name, file]] : [])),
  );
  const gone = remembered.map(({ name }) => name).filter((name) => !versions.has(name));
  const forgotten = await parts.knownFiles.change([], gone);
  if (!forgotten.ok) return failed(toDeviceSyncError(forgotten.error));

  const changed = listed.filter(({ name }) => !known.has(name));
  const inLog = new Set(changed.length === 0 ? [] : remembered.flatMap(getKnownFileIds));
  const atOnce = parts.remote.isSerial ? 1 : DOWNLOADS_AT_ONCE;
  let batch: Downloaded[] = [];
  for (let from = 0; from < changed.length; from += atOnce) {
    parts.onProgress({ step: 'download', fraction: from / changed.length });
    const files = changed.slice(from, from + atOnce);
    const results = await Promise.all(files.map((file) => readFile(parts, device, file)));
    batch.push(...results.flatMap((result) => (result.ok ? [result.value] : [])));
    const failure = results.find((result) => !result.ok);
    const isFull = batch.reduce((sum, { characters }) => sum + characters, 0) >= CHARACTERS_PER_MERGE;
    // What has arrived before an error is merged too, so that a bad connection still gets on.
    if (!failure && !isFull && from + atOnce < changed.length) continue;
    const merged = await mergeFiles(parts, batch, inLog, onAdded);
    if (!merged.ok) return merged;
    for (const { file } of batch) known.set(file.name, file);
    batch = [];
    if (failure) return failure;
  }
  return ok([...known.values()]);
}

async function readFile(
  { remote, key }: SyncDependencies,
  device: string,
  listed: RemoteFile,
): Promise<RemoteResult<Downloaded>> {
  const { name } = listed;
  const unreadable = (version: string, trouble: NonNullable<KnownFile['trouble']>) =>
    ok({ file: { name, version, ids: '', trouble }, events: [], characters: 0 });
  if (listed.bytes > MAX_SYNC_DOWNLOAD_BYTES) return unreadable(listed.version, 'too-large');
  const read = await downloadAndUnseal(remote, listed, (content) => unseal(key, name, content));
  if (!read.ok) return read;
  const { opened, version } = read.value;
  if (!opened.ok) return unreadable(version, opened.error);
  const text = opened.value;
  const lines = text.split('\n').filter((line) => line !== '');
  const events = lines.flatMap(eventIn);
  const isWhole = events.length === lines.length;
  const isOpen = isWhole && text.length < MAX_APPENDABLE_FILE_CHARACTERS && parseSyncFileName(name)?.device === device;
  const file: KnownFile = {
    name,
    version,
    ids: events.map(({ id }) => id).join(' '),
    ...(isOpen && { openText: text }),
    ...(!isWhole && { trouble: 'partly' }),
  };
  return ok({ file, events, characters: text.length });
}

/** An event of an unknown kind is valid, so the events of a newer version are kept. */
function eventIn(line: string): readonly LogEvent[] {
  let value: unknown;
  try {
    value = JSON.parse(line);
  } catch {
    return [];
  }
  const event = validateEvent(value);
  return event.ok ? [event.value] : [];
}

/** The files are noted only after their events are in the log, so a sync that is cut off in between loses nothing. */
async function mergeFiles(
  { log, knownFiles, onProgress }: SyncDependencies,
  batch: readonly Downloaded[],
  inLog: ReadonlySet<string>,
  onAdded: (count: number) => void,
): Promise<Result<void, SyncError>> {
  // If two files disagree about an event, the first one counts.
  const byId = new Map<string, LogEvent>();
  for (const { events } of batch) {
    for (const event of events) if (!inLog.has(event.id) && !byId.has(event.id)) byId.set(event.id, event);
  }
  while (byId.size > 0) {
    onProgress({ step: 'merge', fraction: 0 });
    const merged = await log.merge([...byId.values()], (fraction) => onProgress({ step: 'merge', fraction }));
    if (merged.ok) {
      onAdded(merged.value.added);
      break;
    }
    if (merged.error.kind === 'too-many-events') return failed(merged.error);
    if (merged.error.kind !== 'conflict') return failed(toDeviceSyncError(merged.error));
    // The log keeps its own event of that id.
    for (const id of merged.error.ids) byId.delete(id);
  }
  const noted = await knownFiles.change(batch.map(({ file }) => file));
  return noted.ok ? noted : failed(toDeviceSyncError(noted.error));
}
