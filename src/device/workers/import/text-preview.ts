import type { Pause } from '#study/card-files/limits.ts';
import type { LogReader } from '#device/storage/log-reader.ts';
import type { ReadMedium } from '#device/storage/named-images.ts';
import { type Planning, previewCards, type Previewed } from './cards-preview.ts';
import { readTextCards, type TextError, type TextReading } from './text-cards.ts';

export interface TextRequest {
  readonly reading: TextReading;
  readonly planning: Planning;
}

/** The preview of a table or of Markdown files. A page whose worker fails runs this itself. */
export const previewText = (
  { reading, planning }: TextRequest,
  medium: ReadMedium,
  log: LogReader,
  pause: Pause,
): Promise<Previewed<TextError>> =>
  previewCards((whileReading) => readTextCards(reading, medium, whileReading), planning, log, pause);
