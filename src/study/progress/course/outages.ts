/** Tracks which outages (published incidents) the learner has finished, and picks the next one to offer. */
import type { OutageSummary } from '#content/compiled.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import type { PromptRow } from '#study/progress/projections/rows.ts';

export interface ListedOutage extends OutageSummary {
  readonly path: string;
  readonly isDone: boolean;
}

/** An outage is finished once a prompt row exists with this key. Earlier releases stored the learner's guess there. */
export const outagePromptKey = (outageId: string): string => `incident:${outageId}`;

/** Weeks start on Monday, and study day 0 was a Thursday. */
const getWeekNumber = (day: StudyDay): number => Math.floor((day + 3) / 7);

const getWeekPromptKey = (day: StudyDay): string => `outage-week:${getWeekNumber(day)}`;

export const outagePath = ({ id }: Pick<OutageSummary, 'id'>): string => `/outages/${id}/`;

export const listOutages = (
  outages: readonly OutageSummary[],
  prompts: readonly PromptRow[],
): readonly ListedOutage[] =>
  outages.map((outage) => ({
    ...outage,
    path: outagePath(outage),
    isDone: prompts.some(({ prompt }) => prompt === outagePromptKey(outage.id)),
  }));

type PromptAnsweredEvent = Extract<EventBody, { kind: 'promptAnswered' }>;

/** Each question has its own prompt key, so that answering a question doesn't mark the outage as finished. */
export const buildOutageAnswerEvent = (
  outageId: string,
  questionId: string,
  answer: Pick<PromptRow, 'choice' | 'isRight'>,
): PromptAnsweredEvent => ({ kind: 'promptAnswered', prompt: `${outagePromptKey(outageId)}#${questionId}`, ...answer });

/**
 * A prompt's row doesn't say when it was last answered, so a second prompt records that an outage was finished this
 * week.
 */
export const buildOutageFinishEvents = (outageId: string, today: StudyDay): readonly PromptAnsweredEvent[] => [
  { kind: 'promptAnswered', prompt: outagePromptKey(outageId), choice: 'finished', isRight: false },
  { kind: 'promptAnswered', prompt: getWeekPromptKey(today), choice: outageId, isRight: false },
];

/**
 * Picks an unfinished outage, unless the learner has already finished one this week. The pick changes every week, even
 * if they ignored the previous one.
 */
export function pickOutageOfWeek(
  outages: readonly OutageSummary[],
  prompts: readonly PromptRow[],
  today: StudyDay,
): ListedOutage | undefined {
  if (prompts.some(({ prompt }) => prompt === getWeekPromptKey(today))) return undefined;
  const unfinishedOutages = listOutages(outages, prompts).filter(({ isDone }) => !isDone);
  return unfinishedOutages[getWeekNumber(today) % unfinishedOutages.length];
}
