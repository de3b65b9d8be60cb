/**
 * The partial order of consistency models that their `implies` lists define. It knows nothing about how the order is
 * drawn.
 */

interface Ordered {
  readonly id: string;
  readonly implies: readonly string[];
}

/**
 * All models that a model implies, directly or through others. The model itself is only included if the implications
 * form a cycle.
 */
export function findImpliedModels(models: readonly Ordered[], id: string): ReadonlySet<string> {
  const found = new Set<string>();
  const follow = (from: string) => {
    for (const next of models.find((model) => model.id === from)?.implies ?? []) {
      if (found.has(next)) continue;
      found.add(next);
      follow(next);
    }
  };
  follow(id);
  return found;
}

/** The models that directly imply this one, in the order of the list. */
export const findStrongerModels = <Model extends Ordered>(models: readonly Model[], id: string): readonly Model[] =>
  models.filter((model) => model.implies.includes(id));

/**
 * Arranges the models in layers, the strongest first. Each model is as high as possible, but below all models that
 * imply it.
 */
export function groupModelsIntoLayers<Model extends Ordered>(models: readonly Model[]): readonly (readonly Model[])[] {
  const layers: (readonly Model[])[] = [];
  for (let rest = models; rest.length > 0;) {
    const layer = rest.filter(({ id }) => findStrongerModels(rest, id).length === 0);
    if (layer.length === 0) break;
    layers.push(layer);
    rest = rest.filter((model) => !layer.includes(model));
  }
  return layers;
}
