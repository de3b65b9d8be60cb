/** Which of the published incidents the learner has followed to their end, and which one is next. */
import type { OutageSummary } from '#content/compiled.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import type { PromptRow } from '#study/progress/projections/rows.ts';

export interface ListedOutage extends OutageSummary {
  readonly path: string;
  readonly isDone: boolean;
}

/** An outage is finished once something is stored under this name. Earlier releases stored their guess there. */
export const outagePromptKey = (incident: string): string => `incident:${incident}`;

/** Weeks begin on Monday, and day 0 was a Thursday. */
const weekOf = (day: StudyDay): number => Math.floor((day + 3) / 7);

const weekPrompt = (day: StudyDay): string => `outage-week:${weekOf(day)}`;

export const outagePath = ({ id }: Pick<OutageSummary, 'id'>): string => `/outages/${id}/`;

export const listOutages = (
  incidents: readonly OutageSummary[],
  prompts: readonly PromptRow[],
): readonly ListedOutage[] =>
  incidents.map((incident) => ({
    ...incident,
    path: outagePath(incident),
    isDone: prompts.some(({ prompt }) => prompt === outagePromptKey(incident.id)),
  }));

type PromptAnswered = Extract<EventBody, { kind: 'promptAnswered' }>;

/** Each question has a prompt of its own, so that an answer alone does not finish the outage. */
export const buildOutageAnswerEvent = (
  incident: string,
  question: string,
  answer: Pick<PromptRow, 'choice' | 'isRight'>,
): PromptAnswered => ({ kind: 'promptAnswered', prompt: `${outagePromptKey(incident)}#${question}`, ...answer });

/** The row of a prompt has no date, so a second prompt records that this week has had its outage. */
export const buildOutageFinishEvents = (incident: string, today: StudyDay): readonly PromptAnswered[] => [
  { kind: 'promptAnswered', prompt: outagePromptKey(incident), choice: 'finished', isRight: false },
  { kind: 'promptAnswered', prompt: weekPrompt(today), choice: incident, isRight: false },
];

/**
 * One that the learner has not seen, unless they have finished one this week. It changes with the week, even if they
 * have passed it by.
 */
export function pickOutageOfWeek(
  incidents: readonly OutageSummary[],
  prompts: readonly PromptRow[],
  today: StudyDay,
): ListedOutage | undefined {
  if (prompts.some(({ prompt }) => prompt === weekPrompt(today))) return undefined;
  const left = listOutages(incidents, prompts).filter(({ isDone }) => !isDone);
  return left[weekOf(today) % left.length];
}
