import { formatCount } from '#base/plural.ts';
import { type ConceptLevel, MISS_STREAK_THRESHOLD } from '#study/progress/memory/concept-level.ts';

const WEEK_DAYS = 7;
const MONTH_DAYS = 30.44;

export const strengthLabels = {
  learning: 'Learning',
  familiar: 'Familiar',
  strong: 'Strong',
  veryStrong: 'Very strong',
};

export function formatConceptLevel(level: ConceptLevel | undefined): string {
  if (!level) return 'Not started';
  return level.isFading ? 'Fading' : strengthLabels[level.strength];
}

/** "9 of last 10 recalled". A fading concept has none, because its answers are too old to say what the learner recalls. */
export function formatRecentRecall(level: ConceptLevel | undefined): string {
  if (!level?.hasCardAnswers || level.isFading) return '';
  if (level.hasMissStreak) return `Last ${MISS_STREAK_THRESHOLD} answers missed`;
  const { recalled, total } = level.recent;
  return `${recalled} of last ${total} recalled`;
}

/** "a few hours", "9 days", "3 weeks" */
export function formatDayInterval(days: number): string {
  if (days < 1) return 'a few hours';
  if (days < 2 * WEEK_DAYS) return formatCount(Math.round(days), 'day');
  if (days < 8 * WEEK_DAYS) return formatCount(Math.round(days / WEEK_DAYS), 'week');
  return formatCount(Math.round(days / MONTH_DAYS), 'month');
}
