/**
 * Cuts a course into the files that screens load. References that lead nowhere are left out instead of raising an
 * error, so that authors can look at unfinished drafts. The content check is what rejects them.
 */
import type {
  ConceptPages,
  Deck,
  DeckCard,
  DeeperContent,
  ExtraSteps,
  ModuleContent,
  ModuleSummary,
  RecordPages,
  RecordSummary,
  SectionSummary,
  TrackFrontPage,
  TrackIndex,
  UpdateNotes,
  WhatIfs,
} from '#content/compiled.ts';
import { collectCardFigures, toCompiledCard } from './card-figures.ts';
import { buildCheckBank, buildQuestionLinks, buildDrillSummaries, listKeyConceptIds } from './check-bank.ts';
import { allCards, allItems, allSections, type Course, type CourseModule } from '../course.ts';
import { buildDesignLinks, buildDesignPages } from './design-pages.ts';
import { collectDrawings } from './drawings.ts';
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
import { resolveKeyConceptId, listKeyConceptsInOrder } from '../key-concepts.ts';
import { buildReferencePages } from './reference-pages.ts';
import { listRemovedRecords } from './removed-records.ts';
import { buildSearchFile } from './search-entries.ts';
import { toSectionLogKey } from '#content/lessons/section-log-key.ts';
import { canMakeRevisionSheet } from '#content/lessons/summary.ts';
import { collectCitedSources, collectConceptMeanings, pick, stripSchemaKey } from './extract.ts';
import type { Block, Section } from '#content/lessons/section.ts';

/**
 * Maps the name of each file to its content. The names are `track`, `front`, `module-<id>`, `cards`, `check-<id>`,
 * `card-figures`, `concepts`, `questions`, `what-ifs`, `reference`, `puzzles`, `puzzles-<id>`, `drawings`, `search`,
 * `stored-ids`, `update-notes`, and the optional ones `optional/records`, `optional/designs`, `optional/outages` and
 * `optional/deeper-<id>`.
 */
export type CompiledFiles = ReadonlyMap<string, object>;

type Paragraphs = ReadonlyMap<string, TeachingParagraph>;
type SectionOf = ReturnType<typeof mapCardsToSections>;

export function compileFiles(authored: Course): CompiledFiles {
  const removed = listRemovedRecords(authored, (id) => placesOf(id, authored).length > 0);
  const records = authored.records.filter(({ value }) => !removed.some(({ id }) => id === value.id));
  const course = shuffleCourseOptions({ ...authored, records });
  const paragraphs = indexParagraphs(course);
  const sectionOf = mapCardsToSections(course, paragraphs);
  const summaries = course.modules.map((module) => summaryOf(module, course, sectionOf));
  const deck = deckOf(course, paragraphs, sectionOf);
  const files = new Map<string, object>();
  files.set('track', trackIndex(course, summaries));
  const { updateNotes = [], ...track } = stripSchemaKey(course.track);
  if (updateNotes.length > 0) files.set('update-notes', { notes: updateNotes } satisfies UpdateNotes);
  files.set('front', {
    track,
    records: course.records.length,
    sources: course.sources.map(stripSchemaKey),
  } satisfies TrackFrontPage);
  course.modules.forEach((module, index) => {
    const summary = summaries[index];
    if (summary !== undefined) files.set(`module-${summary.id}`, moduleContent(module, summary, course, deck));
  });
  files.set('cards', deck);
  files.set('card-figures', collectCardFigures(course));
  for (const module of course.modules.filter((each) => each.items.length > 0)) {
    const drills = buildDrillSummaries(course, paragraphs).filter((family) => family.module === module.module.value.id);
    files.set(
      `check-${module.module.value.id}`,
      buildCheckBank(module, [...module.items, ...module.extraItems], drills, course, paragraphs),
    );
  }
  for (const module of course.modules.filter((each) => each.deeper.length > 0)) {
    files.set(`optional/deeper-${module.module.value.id}`, deeperContent(module, course, paragraphs));
  }
  files.set('concepts', conceptPages(course));
  files.set('questions', buildQuestionPages(course));
  files.set('what-ifs', { whatIfs: course.whatIfs.map(stripSchemaKey) } satisfies WhatIfs);
  files.set('reference', buildReferencePages(course));
  const puzzles = listProvenPuzzles(course);
  if (puzzles.length > 0) files.set('puzzles', buildPuzzleIndex(puzzles));
  for (const module of new Set(puzzles.map((puzzle) => puzzle.module))) {
    files.set(`puzzles-${module}`, buildPuzzlePages(puzzles, module, course));
  }
  files.set('drawings', collectDrawings(course));
  files.set('search', buildSearchFile(course));
  files.set('stored-ids', { ids: storedIds(course) });
  files.set('optional/records', recordPages(course, removed));
  if (course.designs.length > 0) files.set('optional/designs', buildDesignPages(course));
  if (buildOutageSummaries(course).length > 0) files.set('optional/outages', buildOutagePages(course));
  return files;
}

function storedIds(course: Course): readonly string[] {
  const removed = course.tombstones.filter(({ value }) => value.kind === 'section' || value.kind === 'item');
  return [...allSections(course), ...allItems(course), ...course.drills, ...removed]
    .map(({ value }) => value.id)
    .sort();
}

/** Removes `says` from figures, because the steps of the run already contain these sentences. A change of a picture may name a part so. */
const withoutSays = <Value extends object>(value: Value): Value =>
  JSON.parse(
    JSON.stringify(value, (key, each: unknown) => (key === 'says' && Array.isArray(each) ? undefined : each)),
  ) as Value;

const shownSection = memoiseByObject((value: Section): Section =>
  withoutSays(addStepSolutions(stripSchemaKey({ value }))),
);

function summaryOf(module: CourseModule, course: Course, sectionOf: SectionOf): ModuleSummary {
  const { startsAt, goesDeeperIn } = course.track.value.hook ?? {};
  const summarized = ({ value: section }: Located<Section>): SectionSummary => ({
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
      ({ value }) => sectionOf.get(value.id) === section.id && !refersToExtraStep(section, value.paragraph),
    ).length,
    endCards: section.recall.length,
  });
  return {
    ...pick(module.module.value, 'id', 'title', 'hue', 'status', 'topics', 'cover'),
    minutes: estimateStudyTimes(
      module.sections.map((section) => section.value),
      module.module.value,
    ).minutes,
    sections: module.sections.map(summarized),
    deeper: module.deeper.map(summarized),
    keyConcepts: listKeyConceptIds(module, course),
    ...(canMakeRevisionSheet(module.sections.map(({ value }) => value)) && { hasRevisionSheet: true }),
    items: module.items.length,
  };
}

function trackIndex(course: Course, modules: readonly ModuleSummary[]): TrackIndex {
  return {
    ...pick(course.track.value, 'id', 'title', 'subtitle', 'hook', 'appName', 'reportTo'),
    subject: course.track.value.subject ?? course.track.value.title,
    minutes: modules.reduce((sum, module) => sum + module.minutes, 0),
    modules,
    questions: course.questions.length,
    keyConcepts: listKeyConceptsInOrder(course).map((concept) => pick(concept, 'id', 'name', 'module')),
  };
}

function moduleContent(module: CourseModule, summary: ModuleSummary, course: Course, deck: Deck): ModuleContent {
  const { amounts: _forAuthors, ...shown } = stripSchemaKey(module.module);
  const content = {
    module: shown,
    summary,
    questions: buildQuestionSummaries(course),
    conceptCards: buildConceptCards(course, summary, deck),
    ...readings(module.sections, module, course),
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

function deeperContent(module: CourseModule, course: Course, paragraphs: Paragraphs): DeeperContent {
  const content = readings(module.deeper, module, course);
  return {
    ...content,
    meanings: collectConceptMeanings(content, course),
    sources: collectCitedSources(content, course),
    bank: buildCheckBank(module, module.deeperItems, [], course, paragraphs),
  };
}

/** The text of sections, with the cards that they ask for and the recorded runs that they show or name. */
function readings(sections: readonly Located<Section>[], { module }: CourseModule, course: Course) {
  const blocks = sections.flatMap(({ value }) => getSectionBlocks(value));
  const asked = new Set([
    ...sections.flatMap(({ value }) => value.recall),
    ...blocks.flatMap((block) => (block.kind === 'own-words' ? block.card : [])),
  ]);
  return {
    sections: sections.map(({ value }) => compileLesson(shownSection(value), module.value)),
    recallCards: allCards(course)
      .map(stripSchemaKey)
      .filter((card) => asked.has(card.id))
      .map(toCompiledCard),
    records: recordSummaries(blocks.flatMap(recordsIn), course),
  };
}

/** The recorded runs that a block shows or names. */
function recordsIn(block: Block): readonly string[] {
  if (block.kind === 'record') return [block.id];
  return block.kind === 'paragraph' || block.kind === 'step' ? (block.records ?? []) : [];
}

const blocksWithRecords = memoiseByObject((section: Section): readonly Block[] =>
  getSectionBlocks(section).filter((block) => recordsIn(block).length > 0),
);

function recordSummaries(ids: readonly string[], course: Course): readonly RecordSummary[] {
  return course.records
    .filter(({ value }) => ids.includes(value.id))
    .map(({ value }) => pick(value, 'id', 'title', 'system', 'version', 'recorded'));
}

function recordPages(course: Course, removed: RecordPages['removed']): RecordPages {
  const records = course.records.map((record) => {
    const { logsBefore: _, ...shown } = stripSchemaKey(record);
    return { ...shown, places: placesOf(shown.id, course) };
  });
  return {
    records,
    removed,
    meanings: collectConceptMeanings(records, course),
    sources: collectCitedSources(records, course),
  };
}

/** The sections that show or name a recorded run, and then the concepts that name it. */
function placesOf(record: string, course: Course): RecordPages['records'][number]['places'] {
  const sections = allSections(course).flatMap(({ value: section }) => {
    const block = blocksWithRecords(section).find((each) => recordsIn(each).includes(record));
    const path = `/learn/${section.module}/${section.id}/`;
    return block ? [{ path: `${path}#${block.id}`, title: section.title }] : [];
  });
  const concepts = course.concepts
    .filter(({ value }) => value.records?.includes(record))
    .map(({ value: { id, name } }) => ({ path: `/concepts/${id}/`, title: name }));
  return [...sections, ...concepts];
}

function deckOf(course: Course, paragraphs: Paragraphs, sectionOf: SectionOf): Deck {
  const order = [...paragraphs.keys()];
  const index = (card: DeckCard) => (paragraphs.has(card.paragraph) ? order.indexOf(card.paragraph) : order.length);
  const cards = course.modules.flatMap((module) =>
    module.cards.map(({ value: card }): DeckCard => {
      const section = sectionOf.get(card.id);
      const extraStep = paragraphs.get(card.paragraph)?.extraStep;
      const isDeeper =
        extraStep !== undefined ||
        isOutageRef(card.paragraph) ||
        module.deeper.some(({ value }) => value.id === section);
      return {
        ...toCompiledCard(card),
        module: module.module.value.id,
        keyConcept: resolveKeyConceptId(course, card.concept, section),
        ...(section !== undefined && { section }),
        ...(isDeeper && { isDeeper }),
        ...(extraStep !== undefined && { extraStep }),
      };
    }),
  );
  return {
    cards: cards.toSorted((one, other) => index(one) - index(other)),
    concepts: course.concepts.map(({ value }) => pick(value, 'id', 'name', 'module', 'below')),
    lookAlikes: lookAlikePairs(course),
    sources: collectCitedSources(cards, course),
    tombstones: course.tombstones.filter((each) => each.value.kind === 'card').map((each) => each.value),
    questionLinks: buildQuestionLinks(course),
    drills: buildDrillSummaries(course, paragraphs),
    designs: buildDesignLinks(course),
    incidents: buildOutageSummaries(course),
    extraSteps: allSections(course).flatMap(({ value }) => extraStepsIn(value)),
  };
}

function extraStepsIn(section: Section): readonly ExtraSteps[] {
  if (!section.extra) return [];
  const steps = listExtraSteps(section).map(({ id }) => toSectionLogKey(section, id));
  return [{ section: section.id, module: section.module, title: section.extra.title, steps }];
}

/** Each pair of look-alikes once, whichever of the two concepts names the other. */
function lookAlikePairs(course: Course): Deck['lookAlikes'] {
  const pairs = course.concepts.flatMap(({ value: concept }) =>
    concept.lookAlikes.map((other): readonly [string, string] =>
      concept.id < other.concept ? [concept.id, other.concept] : [other.concept, concept.id],
    ),
  );
  return [...new Map(pairs.map((pair) => [pair.join(' '), pair])).values()];
}

function conceptPages(course: Course): ConceptPages {
  const concepts = [
    ...listKeyConceptsInOrder(course),
    ...course.concepts.map(stripSchemaKey).filter(({ isKey }) => !isKey),
  ];
  const named = concepts.flatMap(({ records = [] }) => records);
  return {
    concepts,
    questions: buildQuestionSummaries(course),
    introducedIn: findIntroducingSections(course),
    sources: collectCitedSources(concepts, course),
    records: recordSummaries(named, course),
  };
}
