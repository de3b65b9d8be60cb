/** A worker sends the long lists of a preview in parts, because receiving them at once would delay a frame of the page. */
import { ok } from '#base/result.ts';
import type { ImportWarning } from '#study/card-files/import-warning.ts';
import type { PlannedText } from './plan-text.ts';
import type { PreviewResult } from './cards-preview.ts';

export interface PreviewChunk {
  readonly kind: 'part';
  readonly texts: readonly PlannedText[];
  readonly remarks: readonly ImportWarning[];
}

const ITEMS_PER_PART = 500;

/** Sends the parts, and returns the rest of the preview. */
export function sendPreviewChunks<Cause>(
  previewed: PreviewResult<Cause>,
  send: (part: PreviewChunk) => void,
): PreviewResult<Cause> {
  if (!previewed.ok) return previewed;
  const { plan, remarks } = previewed.value;
  for (let from = 0; from < plan.texts.length; from += ITEMS_PER_PART) {
    send({ kind: 'part', texts: plan.texts.slice(from, from + ITEMS_PER_PART), remarks: [] });
  }
  for (let from = 0, to = 0; from < remarks.length; from = to) {
    to = from + ITEMS_PER_PART;
    // Remarks share the object of their row only within one message, and the page counts those objects.
    while (to < remarks.length && remarks[to]?.row.number === remarks[to - 1]?.row.number) to++;
    send({ kind: 'part', texts: [], remarks: remarks.slice(from, to) });
  }
  return ok({ ...previewed.value, plan: { ...plan, texts: [] }, remarks: [] });
}

export function mergePreviewChunks<Cause>(
  rest: PreviewResult<Cause>,
  parts: readonly PreviewChunk[],
): PreviewResult<Cause> {
  if (!rest.ok) return rest;
  const plan = { ...rest.value.plan, texts: parts.flatMap(({ texts }) => texts) };
  return ok({ ...rest.value, plan, remarks: parts.flatMap(({ remarks }) => remarks) });
}
