import type { DesignPage, DesignPages } from '#content/compiled.ts';
import type { Source } from '#content/reference/source.ts';
import { designModels } from '#optional/design/rules/catalog.ts';
import type { DesignModel } from '#optional/design/rules/model.ts';
import { listCitedSources } from '#view/features/reading/cited-sources.ts';
import type { ContentService } from '#device/services/content/content-service.ts';

/** A design model, together with the course's text about it. */
export interface LoadedDesign {
  readonly model: DesignModel;
  readonly page: DesignPage;
  /** One-line definitions of the concepts that the text links to, by concept ID. */
  readonly meanings: DesignPages['meanings'];
  /** The sources that the model's notes cite, in order of citation. */
  readonly sources: readonly Source[];
  /** The sources of all models. Each change looks up its own sources here. */
  readonly allSources: readonly Source[];
}

/** Returns `undefined` unless both the catalogue and the course have a model with this ID. */
export async function loadDesign(id: string, content: ContentService): Promise<LoadedDesign | undefined> {
  if (!Object.hasOwn(designModels, id)) return undefined;
  const [model, { designs, meanings, sources }] = await Promise.all([designModels[id]?.(), content.designs()]);
  const page = designs.find((design) => design.id === id);
  if (!model || !page) return undefined;
  return {
    model,
    page,
    meanings,
    sources: listCitedSources([page.leavesOut, page.rules], sources),
    allSources: sources,
  };
}
