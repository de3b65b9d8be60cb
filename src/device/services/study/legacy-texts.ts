/**
 * A device can have written answers, lab configurations and the reminder's hour outside the log, where a backup wouldn't
 * include them.
 */
import { computeChecksum } from '#base/checksum.ts';
import { parseJsonOrNull } from '#base/parse-json.ts';
import { buildWritingEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import type { WritingKind } from '#study/progress/writing/writing.ts';
import { writeWebStorage, readWebStorage } from '#device/services/browser/web-storage.ts';
import { storageName } from '#device/services/browser/storage-names.ts';
import { deleteDatabase } from '#device/storage/database/delete-database.ts';
import { readLegacyLabConfigs } from '#device/storage/side-databases/legacy-lab-database.ts';
import type { Services } from '../services.ts';

/** Moves the legacy texts into the log. The originals are only deleted after that succeeds, so it's safe to retry. */
export async function migrateLegacyTexts({ progress, clock }: Pick<Services, 'progress' | 'clock'>): Promise<void> {
  await migrateReminderHour({ progress, clock });
  // If the browser blocks storage, there's nothing to migrate.
  const labConfigs = await readLegacyLabConfigs(storageName('labDatabase')).catch(() => []);
  const events = [
    ...readLegacyAnswers().flatMap(([questionKey, text]) => buildMigrationEvents('answer', questionKey, 'text', text)),
    ...labConfigs.flatMap(({ name, link }) => buildMigrationEvents('labSetUp', name, 'link', link)),
  ];
  if (events.length === 0 || !(await progress.append(events, clock.now())).ok) return;
  writeWebStorage('localStorage', 'ownWords', null);
  if (labConfigs.length > 0) await deleteDatabase(storageName('labDatabase'));
}

async function migrateReminderHour({ progress, clock }: Pick<Services, 'progress' | 'clock'>): Promise<void> {
  const savedHour = readWebStorage('localStorage', 'reminderHour') ?? '';
  if (!/^(1?\d|2[0-3])$/.test(savedHour)) return;
  const settings = await progress.row('settings', 'all');
  if (!settings.ok) return;
  // Each device had its own hour, and there's no telling which was chosen last, so the first to reach the log stays.
  const isInLog = (settings.value?.reminderHour ?? -1) >= 0;
  const event = { kind: 'settingChanged', name: 'reminderHour', value: Number(savedHour) } as const;
  if (isInLog || (await progress.append([event], clock.now())).ok) {
    writeWebStorage('localStorage', 'reminderHour', null);
  }
}

/** The version is a checksum of the text, so two tabs that migrate it at the same time write the same version. */
const buildMigrationEvents = (kind: WritingKind, key: string, field: string, text: string) =>
  buildTextsWrittenEvents(kind, [buildWritingEdit(key, undefined, { [field]: text })], computeChecksum(text));

/** Returns `[questionKey, answer]` pairs, where the key has the form `section#block`. */
function readLegacyAnswers(): readonly (readonly [string, string])[] {
  const answersByKey = parseJsonOrNull(readWebStorage('localStorage', 'ownWords')) ?? {};
  return Object.entries(answersByKey).filter((entry): entry is [string, string] => typeof entry[1] === 'string');
}
