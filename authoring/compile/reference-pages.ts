import type { ReferencePages } from '#content/compiled.ts';
import { allSections, type Course } from '../course.ts';
import { collectCitedSources, collectConceptMeanings, stripSchemaKey } from './extract.ts';

export function buildReferencePages(course: Course): ReferencePages {
  const sectionsById = new Map(allSections(course).map(({ value }) => [value.id, value]));
  const pages = course.referencePages.map((page) => ({
    ...stripSchemaKey(page),
    places: page.value.sections.flatMap((id) => {
      const section = sectionsById.get(id);
      return section ? [{ path: `/learn/${section.module}/${id}/`, title: section.title }] : [];
    }),
  }));
  return { pages, meanings: collectConceptMeanings(pages, course), sources: collectCitedSources(pages, course) };
}
