/** Builds the question bank used by a module's check, or by the questions at the end of a deeper section. */
import type { CheckBank, Deck, DrillFamilySummary } from '#content/compiled.ts';
import type { Item } from '#content/questions/item.ts';
import { getMajorRevision } from '#content/revision.ts';
import { normaliseItemLayout } from '#content/questions/question-layout.ts';
import { allCards, type Course, type CourseModule, listModuleItems } from '../course.ts';
import type { Located } from '../issue.ts';
import { listKeyConceptsInOrder, selectKeyConceptQuestions } from '../key-concepts.ts';
import type { TeachingParagraph } from '../paragraphs.ts';
import { pick, stripSchemaKey } from './extract.ts';

export function buildCheckBank(
  module: CourseModule,
  sourceItems: readonly Located<Item>[],
  drills: readonly DrillFamilySummary[],
  course: Course,
  paragraphs: ReadonlyMap<string, TeachingParagraph>,
): CheckBank {
  const items = sourceItems.map((item) => normaliseItemLayout(stripSchemaKey(item), QUESTION_BOUNDARY_PATTERN));
  // Give each drill family a `card` as well, so that the lookups below can treat it like an item.
  const itemsAndDrills = [...items, ...drills.map((family) => ({ ...family, card: family.cards[0] }))];
  const cards = allCards(course).filter((card) => itemsAndDrills.some((item) => item.card === card.value.id));
  const concepts = course.concepts.filter(({ value }) => itemsAndDrills.some((item) => item.concept === value.id));
  const paragraphTitles = itemsAndDrills.flatMap((item) => {
    const paragraph = paragraphs.get(item.teaches);
    return paragraph === undefined ? [] : [[item.teaches, paragraph.title] as const];
  });
  const extraSteps = itemsAndDrills.flatMap(({ teaches }) => {
    const step = paragraphs.get(teaches)?.extraStep;
    return step === undefined ? [] : [[teaches, step] as const];
  });
  return {
    module: pick(module.module.value, 'id', 'title', 'hue'),
    objectives: module.module.value.objectives,
    conceptTiles: listKeyConceptsInOrder(course)
      .filter((concept) => concept.module === module.module.value.id)
      .map((concept) => pick(concept, 'id', 'name', 'meaning', 'drawing')),
    keyConcepts: course.concepts
      .filter(({ value }) => listKeyConceptIds(module, course).includes(value.id))
      .map(({ value: { id, name } }) => ({
        id,
        name,
        questions: selectKeyConceptQuestions(id, itemsAndDrills, course, paragraphs).map((question) => question.id),
      })),
    items,
    extraSteps: Object.fromEntries(extraSteps),
    drills,
    cardMajors: Object.fromEntries(cards.map((card) => [card.value.id, getMajorRevision(card.value)])),
    places: Object.fromEntries(paragraphTitles),
    concepts: Object.fromEntries(concepts.map(({ value }) => [value.id, value.name])),
  };
}

export const listKeyConceptIds = ({ module }: CourseModule, { concepts }: Course): readonly string[] =>
  concepts.filter(({ value }) => value.isKey && value.module === module.value.id).map(({ value }) => value.id);

/** Summarises every drill family in the course. A family that an extra step teaches is always practice-only. */
export const buildDrillSummaries = (
  { drills }: Course,
  paragraphs: ReadonlyMap<string, TeachingParagraph>,
): readonly DrillFamilySummary[] =>
  drills.map(({ value }) => {
    const extraStep = paragraphs.get(value.teaches)?.extraStep;
    return {
      ...pick(value, 'id', 'title', 'module', 'objective', 'concept', 'teaches', 'cards'),
      ...(value.idea !== undefined && { idea: value.idea }),
      ...((value.isPracticeOnly || extraStep !== undefined) && { isPracticeOnly: true }),
      ...(extraStep !== undefined && { extraStep }),
    };
  });

/** Maps the ID of every question to its module and card. */
export function buildQuestionLinks({ modules }: Course): Deck['questionLinks'] {
  const links = modules.flatMap((module) =>
    listModuleItems(module).map(
      ({ value }) => [value.id, { module: module.module.value.id, card: value.card }] as const,
    ),
  );
  return Object.fromEntries(links);
}

/**
 * Matches the sentence break before a question or an instruction. A full stop may belong to an abbreviation, so the
 * lookbehind rejects common ones, such as `Dr.` and `e.g.`. The next word must be one that questions and instructions
 * typically start with, and may be wrapped in `*` for emphasis. The `g` flag makes `test` and `exec` stateful.
 *
 * The app must not import this file, because Safari before 16.4 can't parse a lookbehind.
 */
export const QUESTION_BOUNDARY_PATTERN = new RegExp(
  String.raw`(?<!\b(?:Dr|Mrs?|Ms|vs|cf|e\.g|i\.e))[.?!]”? (?=\**(?:` +
    'What|Which|Who|Whom|Whose|When|Where|Why|How|Is|Are|Was|Were|Do|Does|Did|Has|Can|Could|Should|Would|' +
    'About|After|At|By|For|From|If|In|On|To|Under|Up|With|Choose|Match|Order|Pick|Put|Select|Tap)[ ,’*])',
  'g',
);
