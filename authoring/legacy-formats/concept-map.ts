import * as z from 'zod';

const trackWithConceptMap = z.looseObject({
  conceptMap: z.object({ places: z.array(z.object({ concept: z.string() })) }),
});

/**
 * Earlier releases drew the key concepts from `conceptMap` in track.json. Only the order of its `places` still matters.
 */
export function convertLegacyConceptMap(json: unknown): unknown {
  const parsed = trackWithConceptMap.safeParse(json);
  if (!parsed.success) return json;
  const { conceptMap, ...rest } = parsed.data;
  return { conceptOrder: conceptMap.places.map(({ concept }) => concept), ...rest };
}
