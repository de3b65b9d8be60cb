import type { Drawings } from '#content/compiled.ts';
import { allSections, type Course } from '../course.ts';

export function collectDrawings(course: Course): Drawings {
  const replayed = course.designs.flatMap(({ value }) => value.incidents ?? []).map((value) => ({ value }));
  const incident = [...course.outages, ...replayed];
  const owners = { section: allSections(course), puzzle: course.puzzles, design: course.designs, incident };
  return Object.fromEntries(
    Object.entries(owners).flatMap(([kind, all]) =>
      all.flatMap(({ value: { id, drawing } }) => (drawing ? [[`${kind}:${id}`, drawing]] : [])),
    ),
  );
}
