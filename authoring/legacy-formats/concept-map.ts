import * as z from 'zod';

const trackWithConceptMap = z.looseObject({
  conceptMap: z.object({ places: z.array(z.object({ concept: z.string() })) }),
});

/**
 * Converts the `conceptMap` of an older track.json to `conceptOrder`, since only the order of its `places` still
 * matters. An existing `conceptOrder` takes precedence.
 */
export function convertLegacyConceptMap(json: unknown): unknown {
  const parsed = trackWithConceptMap.safeParse(json);
  if (!parsed.success) return json;
  const { conceptMap, ...rest } = parsed.data;
  return { conceptOrder: conceptMap.places.map(({ concept }) => concept), ...rest };
}
