import { getSectionBlocks } from '#content/lessons/blocks.ts';
import { getActionAuthoring } from '../actions.ts';
import { allSections, type Course } from '../course.ts';

export function usesLab(course: Course): boolean {
  const { puzzles, whatIfs, drills, records, referencePages, designs, outages } = course;
  if ([puzzles, whatIfs, drills, records, referencePages, designs, outages].some((list) => list.length > 0)) {
    return true;
  }
  const hasModelsOrHashRing = allSections(course).some(({ value }) =>
    getSectionBlocks(value).some(({ kind }) => kind === 'models' || kind === 'hash-ring'),
  );
  const steps = allSections(course).flatMap(({ value }) => value.steps ?? []);
  if (steps.some(({ ask }) => ask && getActionAuthoring(ask).usesSimulator)) return true;
  // A simulated run can appear in a figure, a question, a card or the track's opening question.
  return hasModelsOrHashRing || JSON.stringify(course).includes('"simulation":{');
}
