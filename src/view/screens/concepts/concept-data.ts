import type { DrillFamilySummary, ModuleSummary, QuestionSummary, RecordSummary } from '#content/compiled.ts';
import type { Concept } from '#content/reference/concept.ts';
import type { Source } from '#content/reference/source.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import type { RouteParams } from '#view/features/page/screen.ts';
import { listCitedSources } from '#view/features/reading/cited-sources.ts';

export interface ConceptData {
  readonly concept: Concept;
  readonly module: ModuleSummary | undefined;
  /** All modules, which are needed to link to the sections that teach the concept. */
  readonly modules: readonly ModuleSummary[];
  /** The ids of the sections that teach one of its cards. */
  readonly taughtIn: readonly (string | undefined)[];
  /** The id of the section that introduces a glossary term. */
  readonly lesson: string | undefined;
  /** The key concepts, in the order of their cards. */
  readonly keyConcepts: readonly Concept[];
  readonly questions: readonly QuestionSummary[];
  readonly childConcepts: readonly Concept[];
  /** Names of all concepts by id. */
  readonly names: Readonly<Record<string, string>>;
  /** In the order in which they are cited. */
  readonly sources: readonly Source[];
  /** Runs on real servers that show the concept. */
  readonly records: readonly RecordSummary[];
  /** Whether the concept has cards that the learner could add to the reviews. */
  readonly hasCards: boolean;
  /** The families that practise the concept, one of its cards, or a concept below it. */
  readonly drills: readonly DrillFamilySummary[];
}

export async function loadConcept(
  { concept: id }: RouteParams,
  content: ContentService,
): Promise<ConceptData | undefined> {
  const [{ concepts, questions, sources, records, introducedIn }, { modules }, { cards, drills }] = await Promise.all([
    content.concepts(),
    content.track(),
    content.deck(),
  ]);
  const concept = concepts.find((each) => each.id === id);
  const own = cards.filter((card) => card.concept === id || card.keyConcept === id);
  const isPractisedBy = (family: DrillFamilySummary) =>
    family.concept === id ||
    cards.some((card) => card.concept === id && family.cards.includes(card.id)) ||
    concepts.some((each) => each.id === family.concept && each.below === id);
  return (
    concept && {
      concept,
      module: modules.find((each) => each.id === concept.module),
      modules,
      taughtIn: own.map(({ section }) => section),
      lesson: concept.isKey ? undefined : (introducedIn[concept.id] ?? own.find(({ section }) => section)?.section),
      keyConcepts: concepts.filter(({ isKey }) => isKey),
      questions,
      childConcepts: concepts.filter((each) => each.below === id),
      names: Object.fromEntries(concepts.map((each) => [each.id, each.name])),
      sources: listCitedSources([concept.summary, concept.explanation, concept.lookAlikes, concept.sources], sources),
      records: records.filter(({ id: record }) => concept.records?.includes(record)),
      drills: drills.filter(isPractisedBy),
      hasCards: own.length > 0,
    }
  );
}
