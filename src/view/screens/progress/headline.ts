import { formatCount } from '#base/plural.ts';
import type { TrackIndex } from '#content/compiled.ts';
import type { Standing } from '#study/progress/course/standing.ts';
import { type ConceptMastery, countConcepts } from '#study/progress/mastery/mastery.ts';
import { COURSE_FINISHED_TITLE, type ProgressHeadline, describeCourseProgress } from './progress-text.ts';

/** The headline of Progress counts key concepts. Only a course without any counts its sections instead. */
export function describeProgress(
  { modules, keyConcepts }: TrackIndex,
  standing: Standing,
  masteries: readonly ConceptMastery[],
): ProgressHeadline {
  const [sectionsDone, workLeft] = describeCourseProgress(modules, standing);
  const course = standing.isCoursePassed ? `${COURSE_FINISHED_TITLE}.` : sectionsDone;
  if (keyConcepts.length === 0) return [course, workLeft];
  const title = `${countConcepts(masteries, 'mastered')} of ${formatCount(keyConcepts.length, 'concept')} mastered`;
  return [title, course];
}
