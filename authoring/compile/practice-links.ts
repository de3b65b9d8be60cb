import type { Deck, ModuleContent, ModuleSummary, PracticeLink } from '#content/compiled.ts';
import type { Course } from '../course.ts';
import { buildOutageSummaries } from './outage-pages.ts';
import { listProvenPuzzles, buildPuzzleIndex } from './puzzle-pages.ts';

/** Returns links to the puzzles and outages that are offered at the end of a module's sections. */
export function buildPracticeLinks(course: Course, moduleId: string): readonly PracticeLink[] {
  const puzzles = listProvenPuzzles(course).filter((puzzle) => puzzle.module === moduleId);
  const outages = buildOutageSummaries(course).filter((outage) => outage.module === moduleId);
  return [
    ...buildPuzzleIndex(puzzles).puzzles.flatMap(({ id, title, section, isExtra, rounds }, index) => {
      const tile = { goal: rounds.find(({ isOptional }) => !isOptional)?.ask, drawing: puzzles[index]?.drawing };
      return section ? ({ kind: 'puzzle', id, title, section, ...(!isExtra && { tile }) } as const) : [];
    }),
    ...outages.map(({ id, title, section }) => ({ kind: 'outage', id, title, section }) as const),
  ];
}

/**
 * Assigns each key concept's summary card to the end of a section. Unless the concept sets `endsSection`, that's the
 * first core section in its module that teaches more than one of its required flashcards. If there's no such section,
 * the card is left out.
 */
export function buildConceptCards(
  course: Course,
  { id: moduleId, sections }: ModuleSummary,
  deck: Deck,
): ModuleContent['conceptCards'] {
  return course.concepts.flatMap(
    ({ value: { id, name, meaning, drawing, summary, endsSection, module: conceptModuleId } }) => {
      if (!summary || conceptModuleId !== moduleId) return [];
      const cards = deck.cards.filter(({ keyConcept, isDeeper }) => keyConcept === id && !isDeeper);
      const firstTeachingSection = sections.find(
        (section) => cards.filter((card) => card.section === section.id).length > 1,
      );
      const sectionId = endsSection ?? firstTeachingSection?.id;
      return sectionId ? { id, name, meaning, drawing, summary, section: sectionId } : [];
    },
  );
}
