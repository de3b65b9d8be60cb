import type { DrillFactory } from '#study/assessment/drill-metadata.ts';

/** Loads the drill generators. Resolves with `null` if their code is neither cached nor available from the network. */
export const loadDrills = (): Promise<DrillFactory | null> =>
  import.meta.env.WITHOUT_LAB
    ? Promise.resolve(null)
    : import('#study/drills/build-drill.ts')
        .then(({ buildDrillFromMetadata }) => buildDrillFromMetadata)
        .catch(() => null);
