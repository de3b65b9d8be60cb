import type { ReferencePages } from '#content/compiled.ts';
import { allSections, type Course } from '../course.ts';
import { citedBy, meaningsIn, written } from './extract.ts';

export function referencePages(course: Course): ReferencePages {
  const sections = new Map(allSections(course).map(({ value }) => [value.id, value]));
  const pages = course.referencePages.map((page) => ({
    ...written(page),
    places: page.value.sections.flatMap((id) => {
      const section = sections.get(id);
      return section ? [{ path: `/learn/${section.module}/${id}/`, title: section.title }] : [];
    }),
  }));
  return { pages, meanings: meaningsIn(pages, course), sources: citedBy(pages, course) };
}
