import { designModels } from '#simulation/design/catalog.ts';
import type { DesignModel } from '#simulation/design/model.ts';

/** Lint rules are synchronous, so the design models are loaded up front. */
export const loadedDesignModels: readonly DesignModel[] = await Promise.all(
  Object.values(designModels).map((load) => load()),
);
