import type { DesignPage, DesignPages } from '#content/compiled.ts';
import type { Source } from '#content/reference/source.ts';
import { designModels } from '#simulation/design/catalog.ts';
import type { DesignModel } from '#simulation/design/model.ts';
import { listCitedSources } from '#view/features/reading/cited-sources.ts';
import type { ContentService } from '#device/services/content/content-service.ts';

/** A model with its prose. */
export interface LoadedDesign {
  readonly model: DesignModel;
  readonly page: DesignPage;
  readonly meanings: DesignPages['meanings'];
  /** In the order in which the prose cites them. */
  readonly sources: readonly Source[];
  /** Those of all models, from which a change picks its own. */
  readonly allSources: readonly Source[];
}

/** `undefined` unless both the catalog and the course have a model of this id. */
export async function loadDesign(id: string, content: ContentService): Promise<LoadedDesign | undefined> {
  if (!Object.hasOwn(designModels, id)) return undefined;
  const [model, { designs, meanings, sources }] = await Promise.all([designModels[id]?.(), content.designs()]);
  const page = designs.find((each) => each.id === id);
  if (!model || !page) return undefined;
  return {
    model,
    page,
    meanings,
    sources: listCitedSources([page.leavesOut, page.rules], sources),
    allSources: sources,
  };
}
