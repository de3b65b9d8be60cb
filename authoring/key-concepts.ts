import type { Concept } from '#content/reference/concept.ts';
import type { Course } from './course.ts';

/** The key concepts module by module, and within a module as `conceptOrder` lists them, followed by any it leaves out. */
export function listKeyConceptsInOrder({ track, concepts }: Course): readonly Concept[] {
  const { path, conceptOrder = [] } = track.value;
  const moduleOf = ({ module }: Concept): number => path.modules.indexOf(module);
  const placeOf = ({ id }: Concept): number =>
    conceptOrder.includes(id) ? conceptOrder.indexOf(id) : conceptOrder.length;
  return concepts
    .map(({ value }) => value)
    .filter(({ isKey }) => isKey)
    .sort((one, other) => moduleOf(one) - moduleOf(other) || placeOf(one) - placeOf(other));
}

/** The key concept of a card on `concept` that `section` teaches. */
export function resolveKeyConceptId({ concepts }: Course, concept: string, section = ''): string {
  const owner = concepts.find(({ value }) => value.sections?.includes(section));
  return owner?.value.id ?? concepts.find(({ value }) => value.id === concept)?.value.below ?? concept;
}
