import { findImageIds } from '#content/own-cards/card-images.ts';
import type { WritingRow } from '#study/progress/writing/writing.ts';

/** Returns the IDs of the images that these own cards refer to, including those in unresolved conflicting versions. */
export const collectCardImageIds = (rows: readonly WritingRow[]): ReadonlySet<string> =>
  new Set(rows.flatMap(({ versions }) => versions.flatMap(({ text }) => findImageIds(text))));
