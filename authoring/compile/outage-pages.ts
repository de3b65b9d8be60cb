import type { OutagePage, OutagePages, OutageSummary } from '#content/compiled.ts';
import { designConfigPath } from '#optional/design/rules/paths.ts';
import { completeSettings } from '#optional/design/rules/model-settings.ts';
import { allCards, listModuleSections, type Course } from '../course.ts';
import { loadedDesignModels } from '../lint/loaded-models.ts';
import { toCompiledCard } from './card-figures.ts';
import { collectCitedSources, collectConceptMeanings } from './extract.ts';
import { normaliseOutages, type NormalisedOutage } from './normalise-outages.ts';

export function buildOutagePages(course: Course): OutagePages {
  const outages = listOutagesWithSections(course).map(({ outage, module, section }): OutagePage => {
    const { words: _searchWords, ...publicOutage } = outage;
    const card = allCards(course).find(({ value }) => value.id === outage.card);
    return {
      ...publicOutage,
      section: { path: `/learn/${module.id}/${section.id}/`, title: section.title },
      hue: module.hue,
      card: card && toCompiledCard(card.value),
      model: buildModelLink(outage),
    };
  });
  return { outages, meanings: collectConceptMeanings(outages, course), sources: collectCitedSources(outages, course) };
}

export const buildOutageSummaries = (course: Course): readonly OutageSummary[] =>
  listOutagesWithSections(course).map(({ outage: { id, title, summary, section }, module }) => ({
    id,
    title,
    summary,
    section,
    module: module.id,
  }));

const listOutagesWithSections = (course: Course) =>
  course.modules.flatMap((courseModule) =>
    listModuleSections(courseModule).flatMap(({ value: section }) =>
      normaliseOutages(course)
        .filter((outage) => outage.section === section.id)
        .map((outage) => ({ outage, module: courseModule.module.value, section })),
    ),
  );

/** The URL is built at compile time, so that the outage's page doesn't have to load the design model. */
function buildModelLink({ model: modelRef }: NormalisedOutage): OutagePage['model'] {
  const model = loadedDesignModels.find(({ id }) => id === modelRef?.id);
  if (!modelRef || !model) return undefined;
  const config = { model: model.id, settings: completeSettings(model, modelRef.settings), ruledOut: [] };
  return { path: designConfigPath(model, config), note: modelRef.note };
}
