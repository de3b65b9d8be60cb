/** Puts a concept's mastery into words, so that every screen uses the same ones. */
import { formatCount } from '#base/plural.ts';
import type { ConceptMastery, MasteryPart } from '#study/progress/mastery/mastery.ts';

export const partNames: Readonly<Record<MasteryPart['kind'], string>> = {
  lesson: 'Lesson',
  cards: 'Cards',
  quiz: 'Quiz',
  puzzle: 'Puzzle',
};

export function formatMasteryStatus({ status, needsRefresh }: ConceptMastery): string {
  if (status === 'mastered') return needsRefresh ? 'Needs a refresh' : 'Mastered';
  return status === 'started' ? 'In progress' : 'Not started';
}

/** Says how far one part has got, for use after its name, as in "2 of 4 sections" or "not solved yet". */
export function formatPartProgress(part: MasteryPart): string {
  if (part.kind === 'lesson') {
    const sections = formatCount(part.sectionCount, 'section');
    return part.isDone ? sections : `${part.sectionCount - part.sectionsLeft.length} of ${sections}`;
  }
  if (part.kind === 'cards') {
    if (part.isDone) return `${part.learnedCount} learned`;
    return part.isStarted ? `${part.learnedCount} learned, ${part.neededCount} needed` : 'not seen yet';
  }
  if (part.kind === 'puzzle') return part.isDone ? 'solved' : 'not solved yet';
  if (!part.result) return 'not taken yet';
  const score = `${part.result.right} of ${part.result.of}`;
  return part.isDone ? `passed, ${score}` : `${score} ${part.todaysResult ? 'today' : 'last time'}`;
}
