import type { YieldWithProgress } from '#study/card-files/limits.ts';
import type { LogReader } from '#device/storage/log-reader.ts';
import type { ReadMediaFile } from '#device/storage/named-images.ts';
import { type PlanOptions, previewCards, type PreviewResult } from './cards-preview.ts';
import { readTextCards, type TextImportError, type TextReadOptions } from './text-cards.ts';

export interface TextPreviewRequest {
  readonly reading: TextReadOptions;
  readonly planning: PlanOptions;
}

/** The preview of a table or of Markdown files. A page whose worker fails runs this itself. */
export const previewText = (
  { reading, planning }: TextPreviewRequest,
  medium: ReadMediaFile,
  log: LogReader,
  pause: YieldWithProgress,
): Promise<PreviewResult<TextImportError>> =>
  previewCards((whileReading) => readTextCards(reading, medium, whileReading), planning, log, pause);
