import { formatCount } from '#base/plural.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { getLastVisit } from '#study/planner/recent-days.ts';
import { type ConceptMastery, countConcepts } from '#study/progress/mastery/mastery.ts';
import {
  COURSE_FINISHED_TITLE,
  type ProgressHeadline,
  describeCourseProgress,
  hasMasteredAny,
} from './progress-text.ts';

/** The headline of Progress. It counts sections until a concept is mastered, and concepts from then on. */
export function describeProgress(day: DayOverview, masteries: readonly ConceptMastery[]): ProgressHeadline {
  const { modules, rows, plan, today } = day;
  const [sectionsDone, workLeft] = describeCourseProgress(modules, rows);
  const course = rows.isCoursePassed ? `${COURSE_FINISHED_TITLE}.` : sectionsDone;
  const masteredCount = countConcepts(masteries, 'mastered');
  const recheckCount = countConcepts(masteries, 'recheck');
  const rechecks = recheckCount > 0 && `${formatConceptsAre(recheckCount)} due for a recheck.`;
  const join = (...sentences: readonly (string | false)[]): string => sentences.filter(Boolean).join(' ');

  if (plan.isBackFromBreak && plan.open.length > 0) {
    const daysAway = today - getLastVisit(rows.days, today) - 1;
    const progress = masteredCount > 0 ? `${formatConceptsAre(masteredCount)} still mastered.` : course;
    return [`Welcome back after ${formatCount(daysAway, 'day')}.`, join(progress, rechecks)];
  }
  if (!hasMasteredAny(masteries)) return [course, join(rechecks, workLeft)];
  const title = `You’ve mastered ${masteredCount} of ${formatCount(masteries.length, 'concept')}.`;
  return [title, join(course, rechecks)];
}

const formatConceptsAre = (count: number): string => formatCount(count, 'concept is', 'concepts are');
