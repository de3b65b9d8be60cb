import type { DesignLink, DesignPage, DesignPages, QuestionPages } from '#content/compiled.ts';
import { designModels } from '#optional/design/rules/catalog.ts';
import { allSections, type Course } from '../course.ts';
import { collectCitedSources, collectConceptMeanings, stripSchemaKey } from './extract.ts';
import { normaliseOutages } from './normalise-outages.ts';

export function buildDesignPages(course: Course): DesignPages {
  const sectionsById = new Map(allSections(course).map(({ value }) => [value.id, value]));
  const designs = listAvailableDesigns(course).map((design) => {
    const { words: _searchWords, lessons, ...publicDesign } = stripSchemaKey(design);
    const lessonLinks = Object.entries(lessons).flatMap(([questionId, sectionId]) => {
      const section = sectionsById.get(sectionId);
      return section
        ? [[questionId, { path: `/learn/${section.module}/${sectionId}/`, title: section.title }] as const]
        : [];
    });
    return {
      ...publicDesign,
      hue: course.modules.find(({ module }) => module.value.id === findModelModuleId(lessons, course))?.module.value
        .hue,
      lessons: Object.fromEntries(lessonLinks),
      records: listModelRecords(publicDesign.id, course),
      outages: normaliseOutages(course)
        .filter(({ model }) => model?.id === publicDesign.id)
        .map(({ id, title, summary }) => ({ id, title, summary })),
    };
  });
  return { designs, meanings: collectConceptMeanings(designs, course), sources: collectCitedSources(designs, course) };
}

/** Returns the course's designs that have a model, in the order of `designModels`. */
const listAvailableDesigns = ({ designs }: Course): Course['designs'] =>
  Object.keys(designModels).flatMap((id) => designs.filter(({ value }) => value.id === id));

/** A model belongs to the module of the first section in its `lessons`. Returns '' if there's no such section. */
const findModelModuleId = (lessons: Readonly<Record<string, string>>, course: Course): string =>
  allSections(course).find(({ value }) => value.id === Object.values(lessons)[0])?.value.module ?? '';

export const buildModelSummaries = (course: Course): QuestionPages['models'] =>
  listAvailableDesigns(course).map(({ value: { id, title, lessons } }) => ({
    id,
    title,
    module: findModelModuleId(lessons, course),
  }));

/** Returns the recorded runs that replayed this model's counterexamples on real servers. */
const listModelRecords = (modelId: string, { records }: Course): DesignPage['records'] =>
  records.flatMap(({ value: { id, system, version, design } }) => {
    if (design?.model !== modelId) return [];
    const { question, scope, settings, moves } = design;
    return { id, system, version, question, scope, settings, moves };
  });

/** Returns a link for each pair of a model and a section that explains one of the model's answers. */
export const buildDesignLinks = (course: Course): readonly DesignLink[] =>
  course.designs.flatMap(({ value: { id, title, summary, lessons } }) =>
    allSections(course)
      .filter(({ value }) => Object.values(lessons).includes(value.id))
      .map(({ value }) => ({
        id,
        title,
        summary,
        module: value.module,
        section: value.id,
      })),
  );
