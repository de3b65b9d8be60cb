import type { OutagePage, OutagePages, OutageSummary } from '#content/compiled.ts';
import { designConfigPath } from '#simulation/design/paths.ts';
import { completeSettings } from '#simulation/design/model-settings.ts';
import { allCards, listModuleSections, type Course } from '../course.ts';
import { loadedDesignModels } from '../lint/loaded-models.ts';
import { toCompiledCard } from './card-figures.ts';
import { collectCitedSources, collectConceptMeanings } from './extract.ts';
import { normaliseOutages, type NormalisedOutage } from './normalise-outages.ts';

export function buildOutagePages(course: Course): OutagePages {
  const outages = placedOutages(course).map(({ outage, module, section }): OutagePage => {
    const { words: _forTheSearch, ...shown } = outage;
    const card = allCards(course).find(({ value }) => value.id === outage.card);
    return {
      ...shown,
      section: { path: `/learn/${module.id}/${section.id}/`, title: section.title },
      hue: module.hue,
      card: card && toCompiledCard(card.value),
      model: modelLink(outage),
    };
  });
  return { outages, meanings: collectConceptMeanings(outages, course), sources: collectCitedSources(outages, course) };
}

export const buildOutageSummaries = (course: Course): readonly OutageSummary[] =>
  placedOutages(course).map(({ outage: { id, title, summary, section }, module }) => ({
    id,
    title,
    summary,
    section,
    module: module.id,
  }));

const placedOutages = (course: Course) =>
  course.modules.flatMap((each) =>
    listModuleSections(each).flatMap(({ value: section }) =>
      normaliseOutages(course)
        .filter((outage) => outage.section === section.id)
        .map((outage) => ({ outage, module: each.module.value, section })),
    ),
  );

/** The address is made here, so that the page of an outage loads nothing of the model. */
function modelLink({ model: wanted }: NormalisedOutage): OutagePage['model'] {
  const model = loadedDesignModels.find(({ id }) => id === wanted?.id);
  if (!wanted || !model) return undefined;
  const setUp = { model: model.id, settings: completeSettings(model, wanted.settings), ruledOut: [] };
  return { path: designConfigPath(model, setUp), note: wanted.note };
}
