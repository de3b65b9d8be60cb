/** Works out where the course teaches and tests each concept. */
import type { ConceptCoverage, Deck } from '#content/compiled.ts';
import type { Item } from '#content/questions/item.ts';
import type { Concept } from '#content/reference/concept.ts';
import { dedupeTwins } from '#study/assessment/twins.ts';
import type { Course } from '../course.ts';
import { selectKeyConceptQuestions } from '../key-concepts.ts';
import type { TeachingParagraph } from '../paragraphs.ts';

/** A key concept covers everything that belongs to it, and a term only covers what names it as its `concept`. */
export function buildConceptCoverage(
  { id, isKey }: Concept,
  course: Course,
  deck: Pick<Deck, 'cards' | 'drills'>,
  paragraphs: ReadonlyMap<string, TeachingParagraph>,
): ConceptCoverage {
  const selectQuestions = <Question extends Pick<Item, 'concept' | 'teaches'>>(
    questions: readonly Question[],
  ): readonly Question[] =>
    isKey
      ? selectKeyConceptQuestions(id, questions, course, paragraphs)
      : questions.filter(({ concept }) => concept === id);
  const cards = deck.cards.filter(({ concept, keyConcept }) => (isKey ? keyConcept : concept) === id);
  const checks = course.modules.map(({ module, items }) => ({
    module: module.value.id,
    items: selectQuestions(items.map(({ value }) => value)),
  }));
  const mainSectionIds = new Set([
    ...cards.flatMap(({ section, isDeeper, isOutsideMastery }) => (isDeeper || isOutsideMastery ? [] : section)),
    ...checks.flatMap(({ items }) => items.map(({ teaches }) => paragraphs.get(teaches)?.section)),
  ]);
  const lesson = course.modules
    .flatMap(({ sections }) => sections.map(({ value }) => value.id))
    .filter((sectionId) => mainSectionIds.has(sectionId));
  // A drill names one concept, but it also practises the terms of its other cards.
  const ownDrills = selectQuestions(deck.drills);
  const drills = deck.drills.filter(
    (family) => ownDrills.includes(family) || (!isKey && cards.some((card) => family.cards.includes(card.id))),
  );
  return {
    lesson,
    questionCounts: Object.fromEntries(
      checks.filter(({ items }) => items.length > 0).map(({ module, items }) => [module, dedupeTwins(items).length]),
    ),
    drills: drills.map((family) => family.id),
  };
}
