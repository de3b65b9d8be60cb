import type { DesignLink, DesignPage, DesignPages, QuestionPages } from '#content/compiled.ts';
import type { DesignAdvice } from '#content/simulations/design.ts';
import { designModels } from '#simulation/design/catalog.ts';
import { allSections, type Course } from '../course.ts';
import { collectCitedSources, collectConceptMeanings, stripSchemaKey } from './extract.ts';
import { normaliseOutages } from './normalise-outages.ts';

export function buildDesignPages(course: Course): DesignPages {
  const sections = new Map(allSections(course).map(({ value }) => [value.id, value]));
  const designs = offeredDesigns(course).map((design) => {
    const {
      words: _forTheSearch,
      removedRecords: _forTheRecords,
      incidents: _told,
      lessons,
      ...shown
    } = stripSchemaKey(design);
    const places = Object.entries(lessons).flatMap(([question, id]) => {
      const section = sections.get(id);
      return section ? [[question, { path: `/learn/${section.module}/${id}/`, title: section.title }] as const] : [];
    });
    return {
      ...shown,
      ...(shown.advice && { advice: shown.advice.map(withoutSteps) }),
      hue: course.modules.find(({ module }) => module.value.id === moduleOf(lessons, course))?.module.value.hue,
      lessons: Object.fromEntries(places),
      records: recordsOf(shown.id, course),
      outages: normaliseOutages(course)
        .filter(({ model }) => model?.id === shown.id)
        .map(({ id, title, summary }) => ({ id, title, summary })),
    };
  });
  return { designs, meanings: collectConceptMeanings(designs, course), sources: collectCitedSources(designs, course) };
}

/** In the order of their catalog. */
const offeredDesigns = ({ designs }: Course): Course['designs'] =>
  Object.keys(designModels).flatMap((id) => designs.filter(({ value }) => value.id === id));

/** A model belongs to the module of the section that explains its first answer. */
const moduleOf = (lessons: Readonly<Record<string, string>>, course: Course): string =>
  allSections(course).find(({ value }) => value.id === Object.values(lessons)[0])?.value.module ?? '';

export const buildModelSummaries = (course: Course): QuestionPages['models'] =>
  offeredDesigns(course).map(({ value: { id, title, lessons } }) => ({ id, title, module: moduleOf(lessons, course) }));

const recordsOf = (model: string, { records }: Course): DesignPage['records'] =>
  records.flatMap(({ value: { id, system, version, design } }) => {
    if (design?.model !== model) return [];
    const { question, scope, settings, moves } = design;
    return { id, system, version, question, scope, settings, moves };
  });

/** The app prints no procedures, not even those of a course that was written for an earlier release. */
function withoutSteps({ steps: _steps, untriedWhen: _untriedWhen, ...shown }: DesignAdvice): DesignAdvice {
  return shown;
}

/** One link for each model and each section that explains one of its answers. */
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
