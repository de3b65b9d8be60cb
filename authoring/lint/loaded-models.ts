import { designModels } from '#optional/design/rules/catalog.ts';
import type { DesignModel } from '#optional/design/rules/model.ts';

/** Lint rules are synchronous, so the design models are loaded up front. */
export const loadedDesignModels: readonly DesignModel[] = await Promise.all(
  Object.values(designModels).map((load) => load()),
);
