/**
 * Splits a course into the files that the screens load. Dangling references are omitted rather than causing an error,
 * so that authors can preview unfinished drafts. The content check rejects them instead.
 */
import type {
  ConceptPages,
  Deck,
  DeckCard,
  DeeperContent,
  ExplainPrompts,
  ExtraSteps,
  ModuleContent,
  ModuleSummary,
  RecordPages,
  RecordSummary,
  SectionSummary,
  QuizQuestions,
  TrackFrontPage,
  TrackIndex,
  UpdateNotes,
  WhatIfs,
} from '#content/compiled.ts';
import { collectCardFigures, toCompiledCard } from './card-figures.ts';
import { buildCaseBank, listCaseMetadata } from './case-bank.ts';
import { buildCheckBank, buildQuestionLinks, buildDrillSummaries, listKeyConceptIds } from './check-bank.ts';
import { buildQuizQuestions } from './quiz-questions.ts';
import { allCaseDesigns } from '../cases.ts';
import { allCards, allItems, allSections, type Course, type CourseModule } from '../course.ts';
import { buildDesignLinks, buildDesignPages } from './design-pages.ts';
import { collectDrawings } from './drawings.ts';
import { buildExplainPrompts, getPromptIdPrefix } from '../explain-prompts.ts';
import { findIntroducingSections } from './introducing-sections.ts';
import type { Located } from '../issue.ts';
import { getSectionBlocks } from '#content/lessons/blocks.ts';
import { listExtraSteps, refersToExtraStep } from '../main-steps.ts';
import { estimateStudyTimes } from '../reading-time.ts';
import { memoiseByObject } from '../memoise.ts';
import { compileLesson, addStepSolutions } from './lessons.ts';
import { shuffleCourseOptions } from './option-order.ts';
import { buildOutagePages, buildOutageSummaries } from './outage-pages.ts';
import { mapCardsToSections, isOutageRef, indexParagraphs, type TeachingParagraph } from '../paragraphs.ts';
import { buildConceptCards, buildPracticeLinks } from './practice-links.ts';
import { listProvenPuzzles, buildPuzzleIndex, buildPuzzlePages } from './puzzle-pages.ts';
import { buildQuestionPages, buildQuestionSummaries } from './question-pages.ts';
import { buildConceptCoverage } from './concept-coverage.ts';
import { resolveKeyConceptId, listKeyConceptsInOrder } from '../key-concepts.ts';
import { buildReferencePages } from './reference-pages.ts';
import { usesLab } from './uses-lab.ts';
import { buildSearchFile } from './search-entries.ts';
import { toSectionLogKey } from '#content/lessons/section-log-key.ts';
import { canMakeRevisionSheet } from '#content/lessons/summary.ts';
import { buildMasteryGoals } from './mastery-goals.ts';
import { collectCitedSources, collectConceptMeanings, pick, stripSchemaKey } from './extract.ts';
import type { Block, Section } from '#content/lessons/section.ts';

/**
 * Maps each file's name to its content. The names are `track`, `front`, `module-<id>`, `cards`, `check-<id>`,
 * `card-figures`, `concepts`, `questions`, `cases`, `prompts`, `what-ifs`, `reference`, `puzzles`, `puzzles-<id>`, `drawings`,
 * `search`, `stored-ids` and `update-notes`, plus the optional files `optional/records`, `optional/designs`,
 * `optional/outages` and `optional/deeper-<id>`.
 */
export type CompiledFiles = ReadonlyMap<string, object>;

type ParagraphIndex = ReadonlyMap<string, TeachingParagraph>;
type SectionIdByCard = ReturnType<typeof mapCardsToSections>;

export function compileFiles(sourceCourse: Course): CompiledFiles {
  const course = shuffleCourseOptions(sourceCourse);
  const paragraphs = indexParagraphs(course);
  const sectionIdByCard = mapCardsToSections(course, paragraphs);
  const moduleSummaries = course.modules.map((module) => buildModuleSummary(module, course, sectionIdByCard));
  const quizzes = buildQuizQuestions(course, paragraphs);
  const puzzles = listProvenPuzzles(course);
  const puzzleIndex = buildPuzzleIndex(puzzles);
  const caseBank = buildCaseBank(course);
  const cards = { ...buildDeck(course, paragraphs, sectionIdByCard), cases: listCaseMetadata(caseBank) };
  const masteryGoals = buildMasteryGoals(course, { deck: cards, paragraphs, quizzes, puzzles: puzzleIndex.puzzles });
  const prompts = buildExplainPrompts(course);
  const promptSummaries = prompts.map(({ id, concept, points }) => ({
    id,
    concept,
    pointIds: points.map((point) => point.id),
  }));
  const deck: Deck = { ...cards, masteryGoals, prompts: promptSummaries };
  const files = new Map<string, object>();
  const trackIndex = buildTrackIndex(course, moduleSummaries, quizzes);
  files.set('track', trackIndex);
  files.set('quizzes', quizzes);
  const { updateNotes = [], whatCanFail: _inCaseBank, ...track } = stripSchemaKey(course.track);
  if (updateNotes.length > 0) files.set('update-notes', { notes: updateNotes } satisfies UpdateNotes);
  files.set('front', {
    track,
    records: course.records.length,
    sources: course.sources.map(stripSchemaKey),
  } satisfies TrackFrontPage);
  course.modules.forEach((module, index) => {
    const summary = moduleSummaries[index];
    if (summary !== undefined) files.set(`module-${summary.id}`, buildModuleContent(module, summary, course, deck));
  });
  files.set('cards', deck);
  files.set('card-figures', collectCardFigures(course));
  for (const module of course.modules.filter((candidate) => candidate.items.length > 0)) {
    const drills = buildDrillSummaries(course, paragraphs).filter((family) => family.module === module.module.value.id);
    files.set(
      `check-${module.module.value.id}`,
      buildCheckBank(module, [...module.items, ...module.extraItems], drills, course, paragraphs),
    );
  }
  for (const module of course.modules.filter((candidate) => candidate.deeper.length > 0)) {
    files.set(`optional/deeper-${module.module.value.id}`, buildDeeperContent(module, course, paragraphs));
  }
  files.set('concepts', buildConceptPages(course, deck, paragraphs));
  files.set('questions', buildQuestionPages(course));
  if (course.cases.length > 0) files.set('cases', caseBank);
  if (prompts.length > 0) files.set('prompts', { prompts } satisfies ExplainPrompts);
  files.set('what-ifs', { whatIfs: course.whatIfs.map(stripSchemaKey) } satisfies WhatIfs);
  files.set('reference', buildReferencePages(course));
  if (puzzles.length > 0) files.set('puzzles', puzzleIndex);
  for (const module of new Set(puzzles.map((puzzle) => puzzle.module))) {
    files.set(`puzzles-${module}`, buildPuzzlePages(puzzles, module, course));
  }
  files.set('drawings', collectDrawings(course));
  files.set('search', buildSearchFile(course, trackIndex.keyConcepts));
  files.set('stored-ids', { ids: listStoredIds(course) });
  files.set('optional/records', buildRecordPages(course));
  if (course.designs.length > 0) files.set('optional/designs', buildDesignPages(course));
  if (buildOutageSummaries(course).length > 0) files.set('optional/outages', buildOutagePages(course));
  return files;
}

/** Returns every content ID that learners' logs can refer to, including removed ones. */
function listStoredIds(course: Course): readonly string[] {
  const { concepts, puzzles, drills, tombstones } = course;
  const cases = allCaseDesigns(course);
  return [allSections(course), allItems(course), allCards(course), cases, concepts, puzzles, drills, tombstones]
    .flat()
    .map(({ value }) => value.id)
    .concat(listKeyConceptsInOrder(course).map(({ id }) => getPromptIdPrefix(id)))
    .sort();
}

/**
 * Removes `says` lists from figures, because the run's steps already contain those sentences. Only arrays are removed,
 * since a picture change may also use `says` as the ID of a part.
 */
const stripSays = <Value extends object>(value: Value): Value =>
  JSON.parse(
    JSON.stringify(value, (key, child: unknown) => (key === 'says' && Array.isArray(child) ? undefined : child)),
  ) as Value;

/** Adds the steps' precomputed solutions, and removes the fields that the app doesn't need. */
const prepareSection = memoiseByObject((value: Section): Section =>
  stripSays(addStepSolutions(stripSchemaKey({ value }))),
);

function buildModuleSummary(module: CourseModule, course: Course, sectionIdByCard: SectionIdByCard): ModuleSummary {
  const { startsAt, goesDeeperIn } = course.track.value.hook ?? {};
  const summariseSection = ({ value: section }: Located<Section>): SectionSummary => ({
    id: section.id,
    title: section.title,
    minutes: estimateStudyTimes([section], module.module.value).minutes,
    steps: compileLesson(section, module.module.value).mainSteps,
    ...(!section.steps && { isText: true }),
    ...pick(section, 'splitFrom'),
    ...(section.added !== undefined && { addedAt: Date.parse(section.added) }),
    ...([startsAt, goesDeeperIn].includes(section.id) && { isFamiliar: true }),
    ...(section.id === course.track.value.closingSection && { isClosing: true }),
    cards: module.cards.filter(
      ({ value }) => sectionIdByCard.get(value.id) === section.id && !refersToExtraStep(section, value.paragraph),
    ).length,
  });
  return {
    ...pick(module.module.value, 'id', 'title', 'hue', 'status', 'topics', 'cover'),
    minutes: estimateStudyTimes(
      module.sections.map((section) => section.value),
      module.module.value,
    ).minutes,
    sections: module.sections.map(summariseSection),
    deeper: module.deeper.map(summariseSection),
    keyConcepts: listKeyConceptIds(module, course),
    ...(canMakeRevisionSheet(module.sections.map(({ value }) => value)) && { hasRevisionSheet: true }),
    checkItemCount: module.items.length,
  };
}

function buildTrackIndex(course: Course, modules: readonly ModuleSummary[], quizzes: QuizQuestions): TrackIndex {
  return {
    ...pick(course.track.value, 'id', 'title', 'subtitle', 'hook', 'appName', 'reportTo'),
    subject: course.track.value.subject ?? course.track.value.title,
    minutes: modules.reduce((sum, module) => sum + module.minutes, 0),
    modules,
    questions: course.questions.length,
    ...(course.cases.length > 0 && { cases: allCaseDesigns(course).length }),
    ...(!usesLab(course) && { isWithoutLab: true }),
    keyConcepts: listKeyConceptsInOrder(course).map((concept) => ({
      ...pick(concept, 'id', 'name', 'module', 'definedIn'),
      ...(Object.hasOwn(quizzes, concept.id) && { hasQuiz: true }),
    })),
  };
}

function buildModuleContent(module: CourseModule, summary: ModuleSummary, course: Course, deck: Deck): ModuleContent {
  const { amounts: _forAuthors, ...publicModule } = stripSchemaKey(module.module);
  const content = {
    module: publicModule,
    summary,
    questions: buildQuestionSummaries(course),
    conceptCards: buildConceptCards(course, summary, deck),
    ...compileSections(module.sections, module, course),
  };
  const designs = buildDesignLinks(course).filter((link) => link.module === summary.id);
  const practice = buildPracticeLinks(course, summary.id);
  return {
    ...content,
    designs,
    practice,
    meanings: collectConceptMeanings(content, course),
    sources: collectCitedSources(content, course),
  };
}

function buildDeeperContent(module: CourseModule, course: Course, paragraphs: ParagraphIndex): DeeperContent {
  const content = compileSections(module.deeper, module, course);
  return {
    ...content,
    meanings: collectConceptMeanings(content, course),
    sources: collectCitedSources(content, course),
    bank: buildCheckBank(module, module.deeperItems, [], course, paragraphs),
  };
}

/** Compiles the sections' lessons, along with the cards they ask for and the recorded runs they show or cite. */
function compileSections(sections: readonly Located<Section>[], { module }: CourseModule, course: Course) {
  const blocks = sections.flatMap(({ value }) => getSectionBlocks(value));
  const cardIds = new Set([
    ...sections.flatMap(({ value }) => value.recall),
    ...blocks.flatMap((block) => (block.kind === 'own-words' ? block.card : [])),
  ]);
  return {
    sections: sections.map(({ value }) => compileLesson(prepareSection(value), module.value)),
    recallCards: allCards(course)
      .map(stripSchemaKey)
      .filter((card) => cardIds.has(card.id))
      .map(toCompiledCard),
    records: buildRecordSummaries(blocks.flatMap(getBlockRecordIds), course),
  };
}

/** Returns the IDs of the recorded runs that a block shows or cites. */
function getBlockRecordIds(block: Block): readonly string[] {
  if (block.kind === 'record') return [block.id];
  return block.kind === 'paragraph' || block.kind === 'step' ? (block.records ?? []) : [];
}

const listBlocksWithRecords = memoiseByObject((section: Section): readonly Block[] =>
  getSectionBlocks(section).filter((block) => getBlockRecordIds(block).length > 0),
);

function buildRecordSummaries(ids: readonly string[], course: Course): readonly RecordSummary[] {
  return course.records
    .filter(({ value }) => ids.includes(value.id))
    .map(({ value }) => pick(value, 'id', 'title', 'system', 'version', 'recorded'));
}

function buildRecordPages(course: Course): RecordPages {
  const records = course.records.map((record) => {
    const { logsBefore: _, ...publicRecord } = stripSchemaKey(record);
    return { ...publicRecord, places: findRecordLinks(publicRecord.id, course) };
  });
  return {
    records,
    meanings: collectConceptMeanings(records, course),
    sources: collectCitedSources(records, course),
  };
}

/** Returns links to the sections that show or cite a recorded run, followed by links to the concepts that cite it. */
function findRecordLinks(recordId: string, course: Course): RecordPages['records'][number]['places'] {
  const sections = allSections(course).flatMap(({ value: section }) => {
    const block = listBlocksWithRecords(section).find((candidate) => getBlockRecordIds(candidate).includes(recordId));
    const path = `/learn/${section.module}/${section.id}/`;
    return block ? [{ path: `${path}#${block.id}`, title: section.title }] : [];
  });
  const concepts = course.concepts
    .filter(({ value }) => value.records?.includes(recordId))
    .map(({ value: { id, name } }) => ({ path: `/concepts/${id}/`, title: name }));
  return [...sections, ...concepts];
}

/**
 * Builds `cards.json`. Cards are sorted by the paragraph that teaches them. Those with an unknown paragraph come last.
 */
function buildDeck(
  course: Course,
  paragraphs: ParagraphIndex,
  sectionIdByCard: SectionIdByCard,
): Omit<Deck, 'masteryGoals' | 'cases' | 'prompts'> {
  const paragraphOrder = [...paragraphs.keys()];
  const getParagraphPosition = (card: DeckCard) =>
    paragraphs.has(card.paragraph) ? paragraphOrder.indexOf(card.paragraph) : paragraphOrder.length;
  const cards = course.modules.flatMap((module) =>
    module.cards.map(({ value: card }): DeckCard => {
      const sectionId = sectionIdByCard.get(card.id);
      const extraStep = paragraphs.get(card.paragraph)?.extraStep;
      const isDeeper =
        extraStep !== undefined ||
        isOutageRef(card.paragraph) ||
        module.deeper.some(({ value }) => value.id === sectionId);
      return {
        ...toCompiledCard(card),
        module: module.module.value.id,
        keyConcept: resolveKeyConceptId(course, card.concept, sectionId),
        ...(sectionId !== undefined && { section: sectionId }),
        ...(isDeeper && { isDeeper }),
        ...(extraStep !== undefined && { extraStep }),
      };
    }),
  );
  return {
    cards: cards.toSorted((a, b) => getParagraphPosition(a) - getParagraphPosition(b)),
    concepts: course.concepts.map(({ value }) => pick(value, 'id', 'name', 'module', 'below')),
    lookAlikes: listLookAlikePairs(course),
    sources: collectCitedSources(cards, course),
    tombstones: course.tombstones
      .filter((tombstone) => tombstone.value.kind === 'card')
      .map((tombstone) => tombstone.value),
    questionLinks: buildQuestionLinks(course),
    drills: buildDrillSummaries(course, paragraphs),
    designs: buildDesignLinks(course),
    incidents: buildOutageSummaries(course),
    extraSteps: allSections(course).flatMap(({ value }) => buildExtraStepGroups(value)),
  };
}

function buildExtraStepGroups(section: Section): readonly ExtraSteps[] {
  if (!section.extra) return [];
  const steps = listExtraSteps(section).map(({ id }) => toSectionLogKey(section, id));
  return [{ section: section.id, module: section.module, title: section.extra.title, steps }];
}

/** Lists each pair of look-alike concepts once, whichever of the two refers to the other. */
function listLookAlikePairs(course: Course): Deck['lookAlikes'] {
  const pairs = course.concepts.flatMap(({ value: concept }) =>
    concept.lookAlikes.map((lookAlike): readonly [string, string] =>
      concept.id < lookAlike.concept ? [concept.id, lookAlike.concept] : [lookAlike.concept, concept.id],
    ),
  );
  return [...new Map(pairs.map((pair) => [pair.join(' '), pair])).values()];
}

function buildConceptPages(course: Course, deck: Deck, paragraphs: ParagraphIndex): ConceptPages {
  const concepts = [
    ...listKeyConceptsInOrder(course),
    ...course.concepts.map(stripSchemaKey).filter(({ isKey }) => !isKey),
  ];
  const recordIds = concepts.flatMap(({ records = [] }) => records);
  return {
    concepts: concepts.map(({ prompts: _inPromptsFile, ...concept }) => concept),
    questions: buildQuestionSummaries(course),
    coverage: Object.fromEntries(
      concepts.map((concept) => [concept.id, buildConceptCoverage(concept, course, deck, paragraphs)]),
    ),
    introducedIn: findIntroducingSections(course),
    sources: collectCitedSources(concepts, course),
    records: buildRecordSummaries(recordIds, course),
  };
}
