import type { ConceptPages } from '#content/compiled.ts';
import { allSections, type Course } from '../course.ts';

/**
 * Maps each non-key concept to the first section in its own module that lists it in `concepts`, or failing that, to the
 * first such section in the course.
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
