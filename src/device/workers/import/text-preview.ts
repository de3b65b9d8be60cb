import type { YieldWithProgress } from '#study/card-files/limits.ts';
import type { LogReader } from '#device/storage/log-reader.ts';
import type { ReadMediaFile } from '#device/storage/named-images.ts';
import { type PlanOptions, previewCards, type PreviewResult } from './cards-preview.ts';
import { readTextCards, type TextImportError, type TextReadOptions } from './text-cards.ts';

export interface TextPreviewRequest {
  readonly reading: TextReadOptions;
  readonly planning: PlanOptions;
}

/** Builds the preview of a table, JSON or Markdown files. If the worker fails, the page calls this directly. */
export const previewText = (
  { reading, planning }: TextPreviewRequest,
  readMediaFile: ReadMediaFile,
  log: LogReader,
  pause: YieldWithProgress,
): Promise<PreviewResult<TextImportError>> =>
  previewCards((pauseWhileReading) => readTextCards(reading, readMediaFile, pauseWhileReading), planning, log, pause);
