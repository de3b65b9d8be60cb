import { findImageIds } from '#content/own-cards/card-images.ts';
import type { WritingRow } from '#study/progress/writing/writing.ts';

/** The images that these own cards name, also in a version that waits for a choice. */
export const collectCardImageIds = (rows: readonly WritingRow[]): ReadonlySet<string> =>
  new Set(rows.flatMap(({ versions }) => versions.flatMap(({ text }) => findImageIds(text))));
