/** Helpers for the partial order of consistency models. A model is stronger than the models in its `implies` list. */

interface ModelNode {
  readonly id: string;
  readonly implies: readonly string[];
}

/**
 * Returns the IDs of all the models that a model implies, directly or transitively. The model itself is only included
 * if the implications form a cycle.
 */
export function findImpliedModels(models: readonly ModelNode[], id: string): ReadonlySet<string> {
  const impliedIds = new Set<string>();
  const visit = (modelId: string) => {
    for (const impliedId of models.find((model) => model.id === modelId)?.implies ?? []) {
      if (impliedIds.has(impliedId)) continue;
      impliedIds.add(impliedId);
      visit(impliedId);
    }
  };
  visit(id);
  return impliedIds;
}

/** Returns the models that directly imply this one, in list order. */
export const findStrongerModels = <Model extends ModelNode>(models: readonly Model[], id: string): readonly Model[] =>
  models.filter((model) => model.implies.includes(id));

/**
 * Arranges the models in layers, strongest first. Each model is as high as possible, but below all the models that
 * imply it. Models in or below a cycle are left out.
 */
export function groupModelsIntoLayers<Model extends ModelNode>(
  models: readonly Model[],
): readonly (readonly Model[])[] {
  const layers: (readonly Model[])[] = [];
  for (let remainingModels = models; remainingModels.length > 0;) {
    const layer = remainingModels.filter(({ id }) => findStrongerModels(remainingModels, id).length === 0);
    if (layer.length === 0) break;
    layers.push(layer);
    remainingModels = remainingModels.filter((model) => !layer.includes(model));
  }
  return layers;
}
