import {
  allCards,
  allItems,
  allSections,
  listModuleItems,
  listModuleSections,
  type Course,
  type CourseModule,
} from '../course.ts';
import { markAsFlaw, type ContentIssue, type Located, issueIf } from '../issue.ts';
import { WHOLE_MODULE_OBJECTIVE } from '#content/questions/item.ts';
import { getSectionBlocks } from '#content/lessons/blocks.ts';
import { allBlocks } from '../paragraphs.ts';
import type { Section } from '#content/lessons/section.ts';
import type { LintIndex, LintRule } from './lint-index.ts';
import { checkDuplicateIds } from './id-rules.ts';
import { allTexts } from './texts.ts';
import { checkReference, checkReferenceList } from './check-reference.ts';

/** Every id that the content refers to must exist. */
export const checkReferences: LintRule = (course, known) => [
  ...trackReferences(course, known),
  ...course.modules.flatMap((module) => [
    ...moduleReferences(module, known),
    ...listModuleSections(module).flatMap((section) => sectionReferences(section, module, known)),
  ]),
  ...cardReferences(course, known),
  ...itemReferences(course, known),
  ...conceptReferences(course, known),
  ...questionReferences(course, known),
  ...linkReferences(course, known),
  ...recordReferences(course, known),
];

const sourceOf = ({ source }: { readonly source: string }): string => source;

const idsOf = (things: readonly { readonly id: string }[]): ReadonlySet<string> => new Set(things.map(({ id }) => id));

function trackReferences({ track, modules }: Course, known: LintIndex): readonly ContentIssue[] {
  const { path, books, papers, quote, hook, closingSection } = track.value;
  const deeper = new Set(modules.flatMap(({ module }) => module.value.deeper ?? []));
  const walked = new Set(path.modules);
  return [
    ...checkReferenceList(track, 'path.modules[]', path.modules, known.modules, 'module'),
    ...[...known.modules].flatMap((id) =>
      issueIf(
        !walked.has(id),
        track,
        'path.modules',
        `add "${id}" to this list, where learners should take that module`,
      ),
    ),
    ...checkReferenceList(track, 'books[].source', books.map(sourceOf), known.sources, 'source'),
    ...checkReferenceList(track, 'papers[].source', papers.map(sourceOf), known.sources, 'source'),
    ...checkReference(track, 'quote.source', quote?.source, known.sources, 'source'),
    ...checkReference(track, 'hook.startsAt', hook?.startsAt, known.sections, 'section'),
    ...checkReference(track, 'hook.goesDeeperIn', hook?.goesDeeperIn, known.sections, 'section'),
    ...checkReference(track, 'closingSection', closingSection, deeper, 'deeper section'),
  ];
}

function moduleReferences(each: CourseModule, known: LintIndex): readonly ContentIssue[] {
  const { module } = each;
  const { sections, deeper = [] } = module.value;
  const here = idsOf(listModuleSections(each).map((section) => section.value));
  const listed = new Set([...sections, ...deeper]);
  const reading = module.value.furtherReading ?? [];
  return [
    ...checkReferenceList(module, 'sections[]', sections, here, 'section with the id'),
    ...checkReferenceList(module, 'deeper[]', deeper, here, 'section with the id'),
    ...[...here].flatMap((id) =>
      issueIf(
        !listed.has(id),
        module,
        'sections',
        `add "${id}" to this list, or to "deeper" if that section is optional`,
      ),
    ),
    ...checkReferenceList(module, 'questions[]', module.value.questions, known.questions, 'question'),
    ...checkReferenceList(module, 'furtherReading[].source', reading.map(sourceOf), known.sources, 'source'),
  ];
}

function sectionReferences(
  section: Located<Section>,
  { module }: CourseModule,
  known: LintIndex,
): readonly ContentIssue[] {
  const { covers, objectives, concepts, recall, guess, ask, id, screens, furtherReading = [] } = section.value;
  const blocks = idsOf(getSectionBlocks(section.value));
  const taughtHere = idsOf([...known.cards.values()].filter((card) => card.paragraph.startsWith(`${id}#`)));
  const figures = screens.flatMap((screen, at) =>
    screen.blocks.flatMap((block, index) =>
      block.kind === 'figure' ? [{ block, path: `screens[${at}].blocks[${index}]` }] : [],
    ),
  );
  return [
    ...markAsFlaw(
      checkReferenceList(section, 'covers[]', covers, idsOf(module.value.covers), 'topic in the module’s covers named'),
    ),
    ...markAsFlaw(
      checkReferenceList(
        section,
        'objectives[]',
        objectives,
        idsOf(module.value.objectives),
        'objective of the module named',
      ),
    ),
    ...checkReferenceList(section, 'concepts[]', concepts, known.concepts, 'concept'),
    ...getSectionBlocks(section.value).flatMap((block) => {
      if (block.kind !== 'own-words') return [];
      const others = new Set([...taughtHere].filter((card) => !recall.includes(card)));
      return checkReference(
        section,
        `${block.id}.card`,
        block.card,
        others,
        'card taught in this section, and not asked at its end, named',
      );
    }),
    ...checkReferenceList(section, 'recall[]', recall, taughtHere, 'card taught in this section named'),
    ...(guess
      ? checkReference(section, 'guess.answeredBy', guess.answeredBy, blocks, 'block in this section named')
      : []),
    ...checkReferenceList(section, 'furtherReading[].source', furtherReading.map(sourceOf), known.sources, 'source'),
    ...checkReference(section, 'ask.question', ask?.question, known.questions, 'question'),
    ...(section.value.steps ?? []).flatMap(({ question }, index) =>
      checkReference(section, `steps[${index}].question`, question, known.questions, 'question'),
    ),
    ...figures.flatMap(({ block, path }) =>
      checkReferenceList(section, `${path}.sources[]`, block.sources ?? [], known.sources, 'source'),
    ),
  ];
}

function cardReferences(course: Course, known: LintIndex): readonly ContentIssue[] {
  return allCards(course).flatMap((card) => [
    ...checkReference(card, 'concept', card.value.concept, known.concepts, 'concept'),
    ...checkReference(card, 'paragraph', card.value.paragraph, known.paragraphs, 'paragraph'),
    ...markAsFlaw(checkReferenceList(card, 'sources[]', card.value.sources, known.sources, 'source')),
  ]);
}

function itemReferences(course: Course, known: LintIndex): readonly ContentIssue[] {
  const ofModules = course.modules.flatMap((each) => {
    const objectives = idsOf([...each.module.value.objectives, { id: WHOLE_MODULE_OBJECTIVE }]);
    return listModuleItems(each).flatMap((item) =>
      checkReference(item, 'objective', item.value.objective, objectives, 'objective of the module named'),
    );
  });
  const ofItems = allItems(course).flatMap((item) => [
    ...checkReference(item, 'concept', item.value.concept, known.concepts, 'concept'),
    ...checkReference(item, 'card', item.value.card, known.cards, 'card'),
    ...checkReference(item, 'teaches', item.value.teaches, known.paragraphs, 'paragraph'),
  ]);
  return [...ofModules, ...ofItems];
}

function conceptReferences(course: Course, known: LintIndex): readonly ContentIssue[] {
  const keys = idsOf(course.concepts.map((each) => each.value).filter(({ isKey }) => isKey));
  const coreOf = (id: string): ReadonlySet<string> =>
    new Set(course.modules.find(({ module }) => module.value.id === id)?.module.value.sections);
  return course.concepts.flatMap((concept) => [
    ...checkReference(
      concept,
      'endsSection',
      concept.value.endsSection,
      coreOf(concept.value.module),
      'core section of its module',
    ),
    ...checkReference(concept, 'module', concept.value.module, known.modules, 'module'),
    ...checkReferenceList(concept, 'sources[]', concept.value.sources, known.sources, 'source'),
    ...concept.value.lookAlikes.flatMap((other, index) =>
      checkReference(concept, `lookAlikes[${index}].concept`, other.concept, known.concepts, 'concept'),
    ),
    ...checkReference(concept, 'below', concept.value.below, keys, 'key concept'),
    ...checkReference(concept, 'question', concept.value.question, known.questions, 'question'),
    ...checkReferenceList(concept, 'sections[]', concept.value.sections ?? [], known.sections, 'section'),
  ]);
}

function questionReferences(course: Course, known: LintIndex): readonly ContentIssue[] {
  const pages = new Set([
    ...known.paragraphs.keys(),
    ...known.sections.keys(),
    ...known.concepts.keys(),
    ...known.questions,
  ]);
  return course.questions.flatMap((question) => [
    ...checkReferenceList(question, 'concepts[]', question.value.concepts, known.concepts, 'concept'),
    ...checkDuplicateIds(
      question,
      'traps',
      question.value.traps.filter((trap) => typeof trap !== 'string'),
    ),
    ...checkReference(question, 'section', question.value.section, known.sections, 'section'),
    ...question.value.links.flatMap((link, index) =>
      checkReference(question, `links[${index}].to`, link.to, pages, 'section, concept, question or paragraph'),
    ),
  ]);
}

function linkReferences(course: Course, known: LintIndex): readonly ContentIssue[] {
  const sections = new Set(allSections(course).map(({ value }) => `${value.module}/${value.id}`));
  return allTexts(course).flatMap((text) => {
    if (!text.isMarkup) return [];
    return text.nodes.flatMap((node) => {
      if (node.kind === 'concept') return checkReference(text, '', node.concept, known.concepts, 'concept');
      if (node.kind === 'section') return checkReference(text, '', node.section, sections, 'section');
      return node.kind === 'citation' ? checkReference(text, '', node.source, known.sources, 'source') : [];
    });
  });
}

/** Blocks that show a recorded run, and the runs that support a paragraph, a card, an item or a concept. */
function recordReferences(course: Course, known: LintIndex): readonly ContentIssue[] {
  const blocks = allBlocks(course);
  const supported: readonly Located<{ readonly records?: readonly string[] | undefined }>[] = [
    ...blocks.flatMap(({ value, ...place }) =>
      value.kind === 'paragraph' || value.kind === 'step' ? [{ ...place, value }] : [],
    ),
    ...allCards(course),
    ...allItems(course),
    ...course.concepts,
  ];
  return [
    ...blocks.flatMap((block) =>
      block.value.kind === 'record' ? checkReference(block, 'id', block.value.id, known.records, 'record') : [],
    ),
    ...supported.flatMap((each) =>
      checkReferenceList(each, 'records[]', each.value.records ?? [], known.records, 'record'),
    ),
  ];
}
