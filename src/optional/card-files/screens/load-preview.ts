/** Works out what importing a source would do, given the learner's choices. */
import { ok, type Result } from '#base/result.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { listPlannedSchedules } from '#optional/card-files/services/import-plan.ts';
import type { ImportSource } from '#optional/card-files/services/import-source.ts';
import {
  previewSource,
  type SourcePreviewOptions,
  type SourcePreviewError,
  type SourceChoices,
} from '#optional/card-files/services/source-preview.ts';
import type { CardsPreview } from '#optional/card-files/worker/import/cards-preview.ts';
import type { Services } from '#device/services/services.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { readSettings } from '#device/services/study/read-settings.ts';
import { describeNewCardPace, describeHistoryOutlook } from './history-outlook.ts';

export interface ImportPreviewData extends CardsPreview {
  /** A description of how importing these cards' history would affect the upcoming reviews. */
  readonly historyOutlookText: string;
  /** A description of how quickly the cards without a history would be added to the reviews. */
  readonly newCardPaceText: string;
}

export async function loadImportPreview(
  services: Services,
  source: ImportSource,
  choices: SourceChoices,
  options: SourcePreviewOptions,
): Promise<Result<ImportPreviewData, StorageError | SourcePreviewError>> {
  const previewResult = await previewSource(services, source, choices, options);
  if (!previewResult.ok) return previewResult;
  const settings = await readSettings(services.progress);
  const today = toStudyDay(services.clock.now());
  const historyOutlookText = describeHistoryOutlook(listPlannedSchedules(previewResult.value.plan), settings, today);
  return ok({ ...previewResult.value, historyOutlookText, newCardPaceText: describeNewCardPace(settings, today) });
}
