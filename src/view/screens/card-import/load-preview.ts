/** What importing a source would do, with the learner's choices. */
import { ok, type Result } from '#base/result.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { listPlannedSchedules } from '#device/services/cards/import-plan.ts';
import type { ImportSource } from '#device/services/cards/import-source.ts';
import {
  type CardsPreview,
  previewSource,
  type SourcePreviewOptions,
  type SourcePreviewError,
  type SourceChoices,
} from '#device/services/cards/source-preview.ts';
import type { Services } from '#device/services/services.ts';
import type { StorageError } from '#device/services/study/progress-service.ts';
import { readSettings } from '#device/services/study/read-settings.ts';
import { describeNewCardPace, describeHistoryOutlook } from './history-outlook.ts';

export interface ImportChoices extends SourceChoices {
  readonly legacyEncoding?: string;
}

export interface ImportPreviewData extends CardsPreview {
  /** What taking the history of these cards would mean. */
  readonly outlook: string;
  /** How fast the cards without a history would join the reviews. */
  readonly pace: string;
}

export async function loadImportPreview(
  services: Services,
  source: ImportSource,
  choices: ImportChoices,
  reading: SourcePreviewOptions,
): Promise<Result<ImportPreviewData, StorageError | SourcePreviewError>> {
  const found = await previewSource(services, source, choices, reading);
  if (!found.ok) return found;
  const settings = await readSettings(services.progress);
  const today = toStudyDay(services.clock.now());
  const outlook = describeHistoryOutlook(listPlannedSchedules(found.value.plan), settings, today);
  return ok({ ...found.value, outlook, pace: describeNewCardPace(settings, today) });
}
