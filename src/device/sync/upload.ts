/** Writes the events that no file holds into this device's own files. */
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

interface Uploaded {
  readonly files: readonly KnownFile[];
  /** How many different events they hold. */
  readonly stored: number;
}

/** A file as it is going to be. */
interface Draft {
  readonly name: string;
  readonly replaced: string | null;
  readonly ids: string[];
  text: string;
  added: number;
}

/** `known` are all files of the storage, as they have just been listed and read. */
export async function uploadEvents(
  parts: SyncDependencies,
  device: string,
  known: readonly KnownFile[],
  onSent: (count: number) => void,
): Promise<Result<Uploaded, SyncError>> {
  const { log, knownFiles, remote, key, onProgress } = parts;
  const summary = await log.summary();
  if (!summary.ok) return failed(toDeviceSyncError(summary.error));
  const stored = new Set(known.flatMap(getKnownFileIds));
  // The log has every stored event, so the difference says how many to look for, and usually they are the newest.
  const lacking = summary.value.events - stored.size;
  const missing = lacking > 0 ? await log.find(({ id }) => !stored.has(id), lacking) : ok([]);
  if (!missing.ok) return failed(toDeviceSyncError(missing.error));

  const files = new Map(known.map((file) => [file.name, file]));
  const drafts = draftsFor(missing.value, known, key.id, device);
  // A repository may have been made public since sync was set up.
  const checked = drafts.length > 0 ? await remote.check?.() : undefined;
  if (checked?.ok === false) return checked;
  for (const [index, { name, replaced, ids, text, added }] of drafts.entries()) {
    onProgress({ step: 'upload', fraction: index / drafts.length });
    const file = {
      name,
      version: null,
      ids: ids.join(' '),
      unconfirmed: added,
      ...(text.length < MAX_APPENDABLE_FILE_CHARACTERS && { openText: text }),
    };
    // From now on these events may be in the storage, even if we never hear so, and a restore cannot be taken back.
    const announced = await knownFiles.change([file]);
    if (!announced.ok) return failed(toDeviceSyncError(announced.error));
    const written = await remote.write(name, await seal(key, name, text), replaced);
    if (!written.ok) return written;
    onSent(added);
    const confirmed = { ...file, version: written.value, unconfirmed: 0 };
    files.set(name, confirmed);
    const noted = await knownFiles.change([confirmed]);
    if (!noted.ok) return failed(toDeviceSyncError(noted.error));
  }
  return ok({ files: [...files.values()], stored: stored.size + missing.value.length });
}

/** Fills the device's damaged files first, then its last file while that is small, and then new ones. */
function draftsFor(
  events: readonly LogEvent[],
  known: readonly KnownFile[],
  keyId: string,
  device: string,
): readonly Draft[] {
  const numberOf = ({ name }: KnownFile): number => parseSyncFileName(name)?.number ?? 0;
  const own = known
    .filter(({ name }) => parseSyncFileName(name)?.device === device)
    .sort((one, other) => numberOf(one) - numberOf(other));
  const last = own.at(-1);
  let number = last === undefined ? 0 : numberOf(last);
  const next = (): KnownFile => ({
    name: formatSyncFileName({ keyId, device, number: ++number }),
    version: null,
    ids: '',
  });
  const draftOf = (file: KnownFile): Draft => ({
    name: file.name,
    replaced: file.version,
    ids: [...getKnownFileIds(file)],
    text: file.openText ?? '',
    added: 0,
  });

  // No other version of the app writes this device's files, so one that claims a newer format is damaged too.
  const drafts = own.filter(({ trouble }) => trouble !== undefined && trouble !== 'partly').map(draftOf);
  // A device without events writes a file too, which shows other devices the key that the storage is for.
  if (last === undefined) drafts.push(draftOf(next()));
  else if (events.length > 0 && drafts.length === 0 && last.openText !== undefined) drafts.push(draftOf(last));
  let filling = 0;
  for (const event of events.toSorted((one, other) => one.tick - other.tick)) {
    const line = `${JSON.stringify(event)}\n`;
    if ((drafts[filling]?.text.length ?? 0) + line.length > MAX_SYNC_FILE_CHARACTERS) filling++;
    const draft = (drafts[filling] ??= draftOf(next()));
    draft.text += line;
    draft.ids.push(event.id);
    draft.added++;
  }
  return drafts;
}
