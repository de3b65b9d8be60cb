import { designModels } from '#simulation/design/catalog.ts';
import type { DesignModel } from '#simulation/design/model.ts';

/** A rule cannot wait, so the design models are loaded beforehand. */
export const loadedDesignModels: readonly DesignModel[] = await Promise.all(
  Object.values(designModels).map((load) => load()),
);
