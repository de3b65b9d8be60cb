/** The file from which a check, or the end of a deeper section, draws its questions. */
import type { CheckBank, Deck, FamilySummary } from '#content/compiled.ts';
import type { Item } from '#content/questions/item.ts';
import { majorOf } from '#content/revision.ts';
import { laidOut } from '#content/questions/question-layout.ts';
import { allCards, type Course, type CourseModule, itemsOf } from '../course.ts';
import type { Located } from '../issue.ts';
import { keyConceptOf, keyConceptsInOrder } from '../key-concepts.ts';
import { cardSections, type Paragraph } from '../paragraphs.ts';
import { BEFORE_QUESTION } from './question-boundary.ts';
import { pick, written } from './extract.ts';

export function bankOf(
  module: CourseModule,
  asked: readonly Located<Item>[],
  drills: readonly FamilySummary[],
  course: Course,
  paragraphs: ReadonlyMap<string, Paragraph>,
): CheckBank {
  const items = asked.map((item) => laidOut(written(item), BEFORE_QUESTION));
  const all = [...items, ...drills.map((family) => ({ ...family, card: family.cards[0] }))];
  const cards = allCards(course).filter((card) => all.some((item) => item.card === card.value.id));
  const concepts = course.concepts.filter(({ value }) => all.some((item) => item.concept === value.id));
  const places = all.flatMap((item) => {
    const paragraph = paragraphs.get(item.teaches);
    return paragraph === undefined ? [] : [[item.teaches, paragraph.title] as const];
  });
  const extraSteps = all.flatMap(({ teaches }) => {
    const step = paragraphs.get(teaches)?.extraStep;
    return step === undefined ? [] : [[teaches, step] as const];
  });
  const sectionOf = cardSections(course, paragraphs);
  const keyConceptNames = cards.map(({ value: card }) => {
    const key = keyConceptOf(course, card.concept, sectionOf.get(card.id));
    const id = keyConceptsOf(module, course).includes(key) ? key : card.concept;
    return [card.id, course.concepts.find(({ value }) => value.id === id)?.value.name ?? id] as const;
  });
  return {
    module: pick(module.module.value, 'id', 'title', 'hue'),
    objectives: module.module.value.objectives,
    conceptTiles: keyConceptsInOrder(course)
      .filter((concept) => concept.module === module.module.value.id)
      .map((concept) => pick(concept, 'id', 'name', 'meaning', 'drawing')),
    keyConcepts: keyConceptsOf(module, course).map((id) => ({
      id,
      drilled: concepts
        .filter(({ value }) => value.below === id && drills.some(({ concept }) => concept === value.id))
        .map(({ value }) => value.id),
    })),
    items,
    extraSteps: Object.fromEntries(extraSteps),
    drills,
    cardMajors: Object.fromEntries(cards.map((card) => [card.value.id, majorOf(card.value)])),
    keyConceptNames: Object.fromEntries(keyConceptNames),
    places: Object.fromEntries(places),
    concepts: Object.fromEntries(concepts.map(({ value }) => [value.id, value.name])),
  };
}

export const keyConceptsOf = ({ module }: CourseModule, { concepts }: Course): readonly string[] =>
  concepts.filter(({ value }) => value.isKey && value.module === module.value.id).map(({ value }) => value.id);

export const familySummaries = (
  { drills }: Course,
  paragraphs: ReadonlyMap<string, Paragraph>,
): readonly FamilySummary[] =>
  drills.map(({ value }) => {
    const extraStep = paragraphs.get(value.teaches)?.extraStep;
    return {
      ...pick(value, 'id', 'title', 'module', 'objective', 'concept', 'teaches', 'cards'),
      ...(value.idea !== undefined && { idea: value.idea }),
      ...((value.isPracticeOnly || extraStep !== undefined) && { isPracticeOnly: true }),
      ...(extraStep !== undefined && { extraStep }),
    };
  });

export function buildQuestionLinks({ modules }: Course): Deck['questionLinks'] {
  const links = modules.flatMap((module) =>
    itemsOf(module).map(({ value }) => [value.id, { module: module.module.value.id, card: value.card }] as const),
  );
  return Object.fromEntries(links);
}
