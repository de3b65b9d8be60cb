/** Uploads the events that aren't in any remote file, by writing them to this device's own files. */
import { failed, ok, type Result } from '#base/result.ts';
import type { LogEvent } from '#study/progress/log/event.ts';
import { formatSyncFileName, parseSyncFileName } from './file-names.ts';
import { MAX_SYNC_FILE_CHARACTERS, MAX_APPENDABLE_FILE_CHARACTERS } from './sync-limits.ts';
import { seal } from './sealing.ts';
import {
  getKnownFileIds,
  type KnownFile,
  toDeviceSyncError,
  type SyncError,
  type SyncDependencies,
} from './sync-types.ts';

interface UploadResult {
  readonly files: readonly KnownFile[];
  /** The number of distinct events in those files. */
  readonly stored: number;
}

/** A file that's about to be uploaded. */
interface FileDraft {
  readonly name: string;
  /** The version that this upload overwrites, or `null` for a new file. */
  readonly replacedVersion: string | null;
  readonly ids: string[];
  text: string;
  /** The number of its events that aren't on the remote yet. */
  addedCount: number;
}

/**
 * Resolves with the remote's files after the upload. `remoteFiles` must be all the remote's log files for this key,
 * freshly listed and downloaded. `onSent` gets the number of new events in each uploaded file.
 */
export async function uploadEvents(
  dependencies: SyncDependencies,
  device: string,
  remoteFiles: readonly KnownFile[],
  onSent: (count: number) => void,
): Promise<Result<UploadResult, SyncError>> {
  const { log, knownFiles, remote, key, onProgress } = dependencies;
  const summary = await log.summary();
  if (!summary.ok) return failed(toDeviceSyncError(summary.error));
  const remoteIds = new Set(remoteFiles.flatMap(getKnownFileIds));
  // Every remote event is in the log, so the difference is how many events to look for. They're usually the newest.
  const missingCount = summary.value.events - remoteIds.size;
  const missingEvents = missingCount > 0 ? await log.find(({ id }) => !remoteIds.has(id), missingCount) : ok([]);
  if (!missingEvents.ok) return failed(toDeviceSyncError(missingEvents.error));

  const filesByName = new Map(remoteFiles.map((file) => [file.name, file]));
  const drafts = planFiles(missingEvents.value, remoteFiles, key.id, device);
  // A repository may have been made public since sync was set up.
  const checkResult = drafts.length > 0 ? await remote.check?.() : undefined;
  if (checkResult?.ok === false) return checkResult;
  for (const [index, { name, replacedVersion, ids, text, addedCount }] of drafts.entries()) {
    onProgress({ step: 'upload', fraction: index / drafts.length });
    const pendingFile = {
      name,
      version: null,
      ids: ids.join(' '),
      unconfirmed: addedCount,
      ...(text.length < MAX_APPENDABLE_FILE_CHARACTERS && { openText: text }),
    };
    // Record the file before uploading it. From here on, its events may be on the remote even if we never get a
    // response, so a restore that added them can't be undone.
    const savePendingResult = await knownFiles.update([pendingFile]);
    if (!savePendingResult.ok) return failed(toDeviceSyncError(savePendingResult.error));
    const writeResult = await remote.write(name, await seal(key, name, text), replacedVersion);
    if (!writeResult.ok) return writeResult;
    onSent(addedCount);
    const confirmedFile = { ...pendingFile, version: writeResult.value, unconfirmed: 0 };
    filesByName.set(name, confirmedFile);
    const saveConfirmedResult = await knownFiles.update([confirmedFile]);
    if (!saveConfirmedResult.ok) return failed(toDeviceSyncError(saveConfirmedResult.error));
  }
  return ok({ files: [...filesByName.values()], stored: remoteIds.size + missingEvents.value.length });
}

/**
 * Distributes the events over this device's files. It overwrites completely unreadable files first. If there are none,
 * it appends to the device's last file while that's small. The remaining events go into new files.
 */
function planFiles(
  events: readonly LogEvent[],
  remoteFiles: readonly KnownFile[],
  keyId: string,
  device: string,
): readonly FileDraft[] {
  const getFileNumber = ({ name }: KnownFile): number => parseSyncFileName(name)?.number ?? 0;
  const deviceFiles = remoteFiles
    .filter(({ name }) => parseSyncFileName(name)?.device === device)
    .sort((a, b) => getFileNumber(a) - getFileNumber(b));
  const lastFile = deviceFiles.at(-1);
  let lastNumber = lastFile === undefined ? 0 : getFileNumber(lastFile);
  const allocateFile = (): KnownFile => ({
    name: formatSyncFileName({ keyId, device, number: ++lastNumber }),
    version: null,
    ids: '',
  });
  const toDraft = (file: KnownFile): FileDraft => ({
    name: file.name,
    replacedVersion: file.version,
    ids: [...getKnownFileIds(file)],
    text: file.openText ?? '',
    addedCount: 0,
  });

  // No other version of the app writes this device's files, so even a file that claims a newer format is just damaged.
  // A partly readable file is kept.
  const drafts = deviceFiles.filter(({ trouble }) => trouble !== undefined && trouble !== 'partly').map(toDraft);
  // Even a device with no events writes a file, so that other devices can tell which key the remote uses.
  if (lastFile === undefined) drafts.push(toDraft(allocateFile()));
  else if (events.length > 0 && drafts.length === 0 && lastFile.openText !== undefined) drafts.push(toDraft(lastFile));
  let draftIndex = 0;
  for (const event of events.toSorted((a, b) => a.tick - b.tick)) {
    const line = `${JSON.stringify(event)}\n`;
    if ((drafts[draftIndex]?.text.length ?? 0) + line.length > MAX_SYNC_FILE_CHARACTERS) draftIndex++;
    const draft = (drafts[draftIndex] ??= toDraft(allocateFile()));
    draft.text += line;
    draft.ids.push(event.id);
    draft.addedCount++;
  }
  return drafts;
}
