import type { Deck, ModuleContent, ModuleSummary, PracticeLink } from '#content/compiled.ts';
import type { Course } from '../course.ts';
import { buildOutageSummaries } from './outage-pages.ts';
import { listProvenPuzzles, buildPuzzleIndex } from './puzzle-pages.ts';

/** What the endings of a module's sections offer to play. */
export function buildPracticeLinks(course: Course, module: string): readonly PracticeLink[] {
  const puzzles = listProvenPuzzles(course).filter((puzzle) => puzzle.module === module);
  const outages = buildOutageSummaries(course).filter((outage) => outage.module === module);
  return [
    ...buildPuzzleIndex(puzzles).puzzles.flatMap(({ id, title, section, isExtra, rounds }, index) => {
      const tile = { goal: rounds.find(({ isOptional }) => !isOptional)?.ask, drawing: puzzles[index]?.drawing };
      return section ? ({ kind: 'puzzle', id, title, section, ...(!isExtra && { tile }) } as const) : [];
    }),
    ...outages.map(({ id, title, section }) => ({ kind: 'outage', id, title, section }) as const),
  ];
}

/** Unless a key concept names its section, its card ends the first one of its module that teaches several of its main cards. */
export function buildConceptCards(
  course: Course,
  { id: module, sections }: ModuleSummary,
  deck: Deck,
): ModuleContent['conceptCards'] {
  return course.concepts.flatMap(({ value: { id, name, meaning, drawing, summary, endsSection, module: own } }) => {
    if (!summary || own !== module) return [];
    const cards = deck.cards.filter(({ keyConcept, isDeeper }) => keyConcept === id && !isDeeper);
    const first = sections.find((section) => cards.filter((card) => card.section === section.id).length > 1);
    const section = endsSection ?? first?.id;
    return section ? { id, name, meaning, drawing, summary, section } : [];
  });
}
