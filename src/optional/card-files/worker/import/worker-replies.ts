/** The reports that the workers for text files and for Anki packages send to the page. */
import { ok } from '#base/result.ts';
import type { ImportWarning } from '#optional/card-files/rules/import-warning.ts';
import type { PlannedText } from './plan-text.ts';
import type { PreviewResult } from './cards-preview.ts';

/** A number is the progress, from 0 to 1. */
export type PreviewReport = number | PreviewChunk;

/** A preview's long lists are sent in chunks, because receiving them at once would delay a frame on the page. */
export interface PreviewChunk {
  readonly texts: readonly PlannedText[];
  readonly remarks: readonly ImportWarning[];
}

const ITEMS_PER_CHUNK = 500;

/** Sends the planned texts and warnings in chunks, and returns the preview without them. */
export function sendPreviewChunks<ReadError>(
  preview: PreviewResult<ReadError>,
  send: (chunk: PreviewChunk) => void,
): PreviewResult<ReadError> {
  if (!preview.ok) return preview;
  const { plan, remarks } = preview.value;
  for (let start = 0; start < plan.texts.length; start += ITEMS_PER_CHUNK) {
    send({ texts: plan.texts.slice(start, start + ITEMS_PER_CHUNK), remarks: [] });
  }
  for (let start = 0, end = 0; start < remarks.length; start = end) {
    end = start + ITEMS_PER_CHUNK;
    // The page counts affected rows by comparing `row` objects, and objects that arrive in different messages are never
    // identical. So all of a row's warnings have to go in the same chunk.
    while (end < remarks.length && remarks[end]?.row.number === remarks[end - 1]?.row.number) end++;
    send({ texts: [], remarks: remarks.slice(start, end) });
  }
  return ok({ ...preview.value, plan: { ...plan, texts: [] }, remarks: [] });
}

/** The page's counterpart of `sendPreviewChunks`: puts the chunks back into the preview. */
export function mergePreviewChunks<ReadError>(
  partialPreview: PreviewResult<ReadError>,
  chunks: readonly PreviewChunk[],
): PreviewResult<ReadError> {
  if (!partialPreview.ok) return partialPreview;
  const plan = { ...partialPreview.value.plan, texts: chunks.flatMap(({ texts }) => texts) };
  return ok({ ...partialPreview.value, plan, remarks: chunks.flatMap(({ remarks }) => remarks) });
}
