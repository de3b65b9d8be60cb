import type { DrillFactory } from '#study/assessment/drill-metadata.ts';

/**
 * Loads the function that builds drills. Resolves with `null` in a build without the lab, or if the import fails (for
 * example, when offline).
 */
export const loadDrills = (): Promise<DrillFactory | null> =>
  import.meta.env.WITHOUT_LAB
    ? Promise.resolve(null)
    : import('#study/drills/build-drill.ts')
        .then(({ buildDrillFromMetadata }) => buildDrillFromMetadata)
        .catch(() => null);
