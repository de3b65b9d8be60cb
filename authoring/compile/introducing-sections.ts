import type { ConceptPages } from '#content/compiled.ts';
import { allSections, type Course } from '../course.ts';

/**
 * Maps each non-key concept to the section that introduces it. A section in the concept's own module is preferred to an
 * earlier one that only touches on it.
 */
export function findIntroducingSections(course: Course): ConceptPages['introducedIn'] {
  return Object.fromEntries(
    course.concepts.flatMap(({ value: { id, isKey, module } }) => {
      const sections = allSections(course).filter(({ value }) => value.concepts.includes(id));
      const section = sections.find(({ value }) => value.module === module) ?? sections[0];
      return section && !isKey ? [[id, section.value.id]] : [];
    }),
  );
}
