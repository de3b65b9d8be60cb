import type { OutagePage, OutagePages, OutageSummary } from '#content/compiled.ts';
import { setUpPath } from '#simulation/design/paths.ts';
import { completeSettings } from '#simulation/design/model-settings.ts';
import { allCards, sectionsOf, type Course } from '../course.ts';
import { loadedModels } from '../lint/loaded-models.ts';
import { withoutFigure } from './card-figures.ts';
import { citedBy, meaningsIn } from './extract.ts';
import { toldOutages, type ToldOutage } from './normalise-outages.ts';

export function outagePages(course: Course): OutagePages {
  const outages = placedOutages(course).map(({ outage, module, section }): OutagePage => {
    const { words: _forTheSearch, ...shown } = outage;
    const card = allCards(course).find(({ value }) => value.id === outage.card);
    return {
      ...shown,
      section: { path: `/learn/${module.id}/${section.id}/`, title: section.title },
      hue: module.hue,
      card: card && withoutFigure(card.value),
      model: modelLink(outage),
    };
  });
  return { outages, meanings: meaningsIn(outages, course), sources: citedBy(outages, course) };
}

export const outageSummaries = (course: Course): readonly OutageSummary[] =>
  placedOutages(course).map(({ outage: { id, title, summary, section }, module }) => ({
    id,
    title,
    summary,
    section,
    module: module.id,
  }));

const placedOutages = (course: Course) =>
  course.modules.flatMap((each) =>
    sectionsOf(each).flatMap(({ value: section }) =>
      toldOutages(course)
        .filter((outage) => outage.section === section.id)
        .map((outage) => ({ outage, module: each.module.value, section })),
    ),
  );

/** The address is made here, so that the page of an outage loads nothing of the model. */
function modelLink({ model: wanted }: ToldOutage): OutagePage['model'] {
  const model = loadedModels.find(({ id }) => id === wanted?.id);
  if (!wanted || !model) return undefined;
  const setUp = { model: model.id, settings: completeSettings(model, wanted.settings), ruledOut: [] };
  return { path: setUpPath(model, setUp), note: wanted.note };
}
