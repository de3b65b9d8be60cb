import type { ProvenPuzzle, PuzzleIndex, PuzzlePages } from '#content/compiled.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { allSections, type Course } from '../course.ts';
import { mergeSharedGuide } from '../shared-guide.ts';
import { collectCitedSources, collectConceptMeanings, pick, stripSchemaKey } from './extract.ts';

/**
 * Returns the puzzles in the order of the sections that teach them. Omits unproven rounds, because they can't be
 * judged, and any puzzle that has no rounds left.
 */
export function listProvenPuzzles(course: Course): readonly ProvenPuzzle[] {
  const sectionIds = allSections(course).map(({ value }) => value.id);
  return course.puzzles
    .toSorted((a, b) => sectionIds.indexOf(a.value.section) - sectionIds.indexOf(b.value.section))
    .map((located) => {
      const { guide: _sharedGuide, ...puzzle } = stripSchemaKey(located);
      const rounds = located.value.rounds.map((round) => mergeSharedGuide(round, located.value));
      return { ...puzzle, rounds: rounds.flatMap((round) => (round.truth ? [{ ...round, truth: round.truth }] : [])) };
    })
    .filter(({ rounds }) => rounds.length > 0);
}

export function buildPuzzleIndex(puzzles: readonly ProvenPuzzle[]): PuzzleIndex {
  return {
    puzzles: puzzles.map((puzzle) => ({
      ...pick(puzzle, 'id', 'number', 'title', 'isEasy', 'isExtra', 'difficulty', 'module', 'concept', 'section'),
      ...(puzzle.repair && { hasRepair: true }),
      ...(puzzle.repair?.isOptional && { isRepairOptional: true }),
      rounds: puzzle.rounds
        .filter(({ isExtra }) => !isExtra)
        .map((round) => ({ ...pick(round, 'id', 'isOptional', 'replaces'), ask: markupToPlainText(round.ask) })),
    })),
  };
}

export function buildPuzzlePages(allPuzzles: readonly ProvenPuzzle[], moduleId: string, course: Course): PuzzlePages {
  const puzzles = allPuzzles.filter((puzzle) => puzzle.module === moduleId);
  return { puzzles, meanings: collectConceptMeanings(puzzles, course), sources: collectCitedSources(puzzles, course) };
}
