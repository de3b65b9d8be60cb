/** Older apps kept written answers and lab set-ups outside the log, where no backup found them. */
import { computeChecksum } from '#base/checksum.ts';
import { buildWritingEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import type { WritingKind } from '#study/progress/writing/writing.ts';
import { writeWebStorage, readWebStorage } from '#device/services/device/web-storage.ts';
import { storageName } from '#device/services/device/storage-names.ts';
import { deleteLegacyLabDatabase, readLegacyLabConfigs } from '#device/storage/legacy-lab-database.ts';
import type { Services } from '../services.ts';

/** Moves them into the log. They leave their old place only once the log has them, so this can be tried again. */
export async function migrateLegacyTexts({ progress, clock }: Pick<Services, 'progress' | 'clock'>): Promise<void> {
  // Where the browser denies storage, there is nothing to move.
  const setUps = await readLegacyLabConfigs(storageName('labDatabase')).catch(() => []);
  const events = [
    ...oldAnswers().flatMap(([place, text]) => written('answer', place, 'text', text)),
    ...setUps.flatMap(({ name, link }) => written('labSetUp', name, 'link', link)),
  ];
  if (events.length === 0 || !(await progress.append(events, clock.now())).ok) return;
  writeWebStorage('localStorage', 'ownWords', null);
  if (setUps.length > 0) await deleteLegacyLabDatabase(storageName('labDatabase'));
}

export async function deleteLegacyTexts(): Promise<void> {
  writeWebStorage('localStorage', 'ownWords', null);
  await deleteLegacyLabDatabase(storageName('labDatabase'));
}

/** The version follows from the text, so two tabs that move it at the same time write the same version. */
const written = (kind: WritingKind, key: string, field: string, text: string) =>
  buildTextsWrittenEvents(kind, [buildWritingEdit(key, undefined, { [field]: text })], computeChecksum(text));

/** Answers by the place of their question, as in `section#block`. */
function oldAnswers(): readonly (readonly [string, string])[] {
  try {
    const kept = JSON.parse(readWebStorage('localStorage', 'ownWords') ?? '{}') as Record<string, unknown>;
    return Object.entries(kept).filter((entry): entry is [string, string] => typeof entry[1] === 'string');
  } catch {
    return [];
  }
}
