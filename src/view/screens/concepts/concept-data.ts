import type {
  ConceptCoverage,
  DrillFamilySummary,
  ModuleSummary,
  QuestionSummary,
  RecordSummary,
} from '#content/compiled.ts';
import type { Concept } from '#content/reference/concept.ts';
import type { Source } from '#content/reference/source.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import type { RouteParams } from '#view/features/page/screen.ts';
import { listCitedSources } from '#view/features/reading/cited-sources.ts';

/** The course content for one concept's page. A concept is either a key concept or a glossary term. */
export interface ConceptData {
  readonly concept: Concept;
  readonly module: ModuleSummary | undefined;
  /** All modules, which are needed to link to the sections that teach the concept. */
  readonly modules: readonly ModuleSummary[];
  readonly coverage: ConceptCoverage;
  /** The ID of the section that teaches each of the concept's cards. It can contain duplicates and `undefined`. */
  readonly taughtIn: readonly (string | undefined)[];
  /** For a glossary term, the ID of the section that introduces it. */
  readonly lesson: string | undefined;
  /** All the course's key concepts, in the order that the learner pages through them. */
  readonly keyConcepts: readonly Concept[];
  /** All the course's "questions to ask". A key concept's card shows the one that `concept.question` names. */
  readonly questions: readonly QuestionSummary[];
  /** The concepts that are listed under this one, meaning that their `below` is its ID. */
  readonly childConcepts: readonly Concept[];
  /** The names of all concepts, by ID. */
  readonly names: Readonly<Record<string, string>>;
  /** In citation order. */
  readonly sources: readonly Source[];
  /** Recorded runs on real servers that demonstrate the concept. */
  readonly records: readonly RecordSummary[];
  /** Whether the concept has cards that the learner could add to the reviews. */
  readonly hasCards: boolean;
  readonly hasPrompts: boolean;
  /** The drill families in `coverage`. */
  readonly drills: readonly DrillFamilySummary[];
}

/** Returns `undefined` if there's no concept with the route's ID. */
export async function loadConcept(
  { concept: conceptId }: RouteParams,
  content: ContentService,
): Promise<ConceptData | undefined> {
  const [{ concepts, questions, sources, records, introducedIn, coverage }, { modules }, { cards, drills, prompts }] =
    await Promise.all([content.concepts(), content.track(), content.deck()]);
  const concept = concepts.find((candidate) => candidate.id === conceptId);
  const conceptCoverage = coverage[conceptId ?? ''];
  const conceptCards = cards.filter((card) => (concept?.isKey ? card.keyConcept : card.concept) === conceptId);
  return (
    concept &&
    conceptCoverage && {
      concept,
      coverage: conceptCoverage,
      module: modules.find((module) => module.id === concept.module),
      modules,
      taughtIn: conceptCards.map(({ section }) => section),
      lesson: concept.isKey
        ? undefined
        : (introducedIn[concept.id] ?? conceptCards.find(({ section }) => section)?.section),
      keyConcepts: concepts.filter(({ isKey }) => isKey),
      questions,
      childConcepts: concepts.filter((candidate) => candidate.below === conceptId),
      names: Object.fromEntries(concepts.map((namedConcept) => [namedConcept.id, namedConcept.name])),
      sources: listCitedSources([concept.summary, concept.explanation, concept.lookAlikes, concept.sources], sources),
      records: records.filter(({ id: recordId }) => concept.records?.includes(recordId)),
      drills: drills.filter(({ id }) => conceptCoverage.drills.includes(id)),
      hasPrompts: prompts.some((prompt) => prompt.concept === conceptId),
      hasCards: conceptCards.length > 0,
    }
  );
}

/** Returns the path, title and length of each of these sections, in course order and without duplicates. */
export const listSections = ({ modules }: ConceptData, sectionIds: ConceptData['taughtIn']) =>
  modules.flatMap(({ id: module, sections, deeper }) =>
    [...sections, ...deeper]
      .filter(({ id }) => sectionIds.includes(id))
      .map(({ id, title, minutes }) => ({ path: `/learn/${module}/${id}/`, module, title, minutes })),
  );
