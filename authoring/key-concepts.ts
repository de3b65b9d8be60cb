import type { Concept } from '#content/concept.ts';
import type { Course } from './course.ts';

/** The key concepts module by module, and within a module as the map of concepts lists them, followed by any it leaves out. */
export function keyConceptsInOrder({ track, concepts }: Course): readonly Concept[] {
  const { path, conceptMap } = track.value;
  const moduleOf = ({ module }: Concept): number => path.modules.indexOf(module);
  const placed = conceptMap?.places.map(({ concept }) => concept) ?? [];
  const placeOf = ({ id }: Concept): number => (placed.includes(id) ? placed.indexOf(id) : placed.length);
  return concepts
    .map(({ value }) => value)
    .filter(({ isKey }) => isKey)
    .sort((one, other) => moduleOf(one) - moduleOf(other) || placeOf(one) - placeOf(other));
}

/** The key concept of a card on `concept` that `section` teaches. */
export function keyConceptOf({ concepts }: Course, concept: string, section = ''): string {
  const owner = concepts.find(({ value }) => value.sections?.includes(section));
  return owner?.value.id ?? concepts.find(({ value }) => value.id === concept)?.value.below ?? concept;
}
