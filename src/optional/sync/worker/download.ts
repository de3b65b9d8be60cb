/** Downloads new and changed log files, and merges their events into the log. */
import { parseJsonOrNull } from '#base/parse-json.ts';
import { failed, ok, type Result } from '#base/result.ts';
import type { LogEvent } from '#study/progress/log/event.ts';
import { validateEvent } from '#device/storage/validation/event-schema.ts';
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

/**
 * A year of daily use produces about a hundred files, and a new device shouldn't have to download them one at a time.
 */
const MAX_CONCURRENT_DOWNLOADS = 8;

interface DownloadedFile {
  readonly file: KnownFile;
  readonly events: readonly LogEvent[];
  /** The length of the file's text. */
  readonly characters: number;
}

/**
 * Downloads the `remoteFiles` that are new or have changed since `cachedFiles`, and merges their events. Resolves with
 * an up-to-date `KnownFile` for each of `remoteFiles`. `onAdded` gets the number of events added by each merge.
 */
export async function downloadEvents(
  dependencies: SyncDependencies,
  device: string,
  remoteFiles: readonly RemoteFile[],
  cachedFiles: readonly KnownFile[],
  onAdded: (count: number) => void,
): Promise<Result<readonly KnownFile[], SyncError>> {
  const remoteVersions = new Map(remoteFiles.map(({ name, version }) => [name, version]));
  const upToDateFiles = new Map(
    cachedFiles.flatMap((file) => (remoteVersions.get(file.name) === file.version ? [[file.name, file]] : [])),
  );
  const deletedNames = cachedFiles.map(({ name }) => name).filter((name) => !remoteVersions.has(name));
  const removeResult = await dependencies.knownFiles.update([], deletedNames);
  if (!removeResult.ok) return failed(toDeviceSyncError(removeResult.error));

  const changedFiles = remoteFiles.filter(({ name }) => !upToDateFiles.has(name));
  const idsInLog = new Set(changedFiles.length === 0 ? [] : cachedFiles.flatMap(getKnownFileIds));
  const concurrency = dependencies.remote.isSerial ? 1 : MAX_CONCURRENT_DOWNLOADS;
  let unmergedFiles: DownloadedFile[] = [];
  for (let startIndex = 0; startIndex < changedFiles.length; startIndex += concurrency) {
    dependencies.onProgress({ step: 'download', fraction: startIndex / changedFiles.length });
    const files = changedFiles.slice(startIndex, startIndex + concurrency);
    const results = await Promise.all(files.map((file) => downloadFile(dependencies, device, file)));
    unmergedFiles.push(...results.flatMap((result) => (result.ok ? [result.value] : [])));
    const failure = results.find((result) => !result.ok);
    const hasEnoughText = unmergedFiles.reduce((sum, { characters }) => sum + characters, 0) >= CHARACTERS_PER_MERGE;
    // Merge when enough text has built up, after the last download, or after an error. Files that arrived before the
    // error are merged, so that sync still makes progress on a bad connection.
    if (!failure && !hasEnoughText && startIndex + concurrency < changedFiles.length) continue;
    const mergeResult = await mergeFiles(dependencies, unmergedFiles, idsInLog, onAdded);
    if (!mergeResult.ok) return mergeResult;
    for (const { file } of unmergedFiles) upToDateFiles.set(file.name, file);
    unmergedFiles = [];
    if (failure) return failure;
  }
  return ok([...upToDateFiles.values()]);
}

/** Only a failed request is an error. An unreadable file succeeds, with no events and with `trouble` set. */
export async function downloadFile(
  { remote, key }: SyncDependencies,
  device: string,
  remoteFile: RemoteFile,
): Promise<RemoteResult<DownloadedFile>> {
  const { name } = remoteFile;
  const toUnreadableFile = (version: string, trouble: NonNullable<KnownFile['trouble']>) =>
    ok({ file: { name, version, ids: '', trouble }, events: [], characters: 0 });
  if (remoteFile.bytes > MAX_SYNC_DOWNLOAD_BYTES) return toUnreadableFile(remoteFile.version, 'too-large');
  const download = await downloadAndUnseal(remote, remoteFile, (content) => unseal(key, name, content));
  if (!download.ok) return download;
  const { unsealResult, version } = download.value;
  if (!unsealResult.ok) return toUnreadableFile(version, unsealResult.error);
  const text = unsealResult.value;
  const lines = text.split('\n').filter((line) => line !== '');
  const events = lines.flatMap(parseEventLine);
  const areAllLinesValid = events.length === lines.length;
  const isAppendable =
    areAllLinesValid && text.length < MAX_APPENDABLE_FILE_CHARACTERS && parseSyncFileName(name)?.device === device;
  const file: KnownFile = {
    name,
    version,
    ids: events.map(({ id }) => id).join(' '),
    ...(isAppendable && { openText: text }),
    ...(!areAllLinesValid && { trouble: 'partly' }),
  };
  return ok({ file, events, characters: text.length });
}

/**
 * Returns an empty array for an invalid line. Events of unknown kinds are valid, so a newer version's events are kept.
 */
function parseEventLine(line: string): readonly LogEvent[] {
  const event = validateEvent(parseJsonOrNull(line));
  return event.ok ? [event.value] : [];
}

/**
 * Merges the files' events, except for `idsInLog`. The files are only recorded as known once their events are in the
 * log, so an interrupted sync loses nothing.
 */
async function mergeFiles(
  { log, knownFiles, onProgress }: SyncDependencies,
  downloadedFiles: readonly DownloadedFile[],
  idsInLog: ReadonlySet<string>,
  onAdded: (count: number) => void,
): Promise<Result<void, SyncError>> {
  // If two files disagree about an event, the first file wins.
  const eventsById = new Map<string, LogEvent>();
  for (const { events } of downloadedFiles) {
    for (const event of events) {
      if (!idsInLog.has(event.id) && !eventsById.has(event.id)) eventsById.set(event.id, event);
    }
  }
  while (eventsById.size > 0) {
    onProgress({ step: 'merge', fraction: 0 });
    const mergeResult = await log.merge([...eventsById.values()], (fraction) =>
      onProgress({ step: 'merge', fraction }),
    );
    if (mergeResult.ok) {
      onAdded(mergeResult.value.added);
      break;
    }
    if (mergeResult.error.kind === 'too-many-events') return failed(mergeResult.error);
    if (mergeResult.error.kind !== 'conflict') return failed(toDeviceSyncError(mergeResult.error));
    // On a conflict, nothing was merged. Keep the log's own version of those events, and retry with the rest.
    for (const id of mergeResult.error.ids) eventsById.delete(id);
  }
  const saveResult = await knownFiles.update(downloadedFiles.map(({ file }) => file));
  return saveResult.ok ? saveResult : failed(toDeviceSyncError(saveResult.error));
}
