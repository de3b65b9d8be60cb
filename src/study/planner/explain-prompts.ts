/**
 * Decides which own-words prompts a review ends with. A prompt is scheduled like a card, in a card row of its own, but
 * it's never one of the due cards, so prompts can't pile up into a backlog.
 */
import type { ExplainPromptSummary } from '#content/reference/explain-prompt.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import { getNextShowDay, isBuried, isImpossibleDay } from '#study/scheduling/next-day.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { Collection } from './collection.ts';
import { findDayAfter, listCoreSectionIds } from './practice-queue.ts';
import { isReviewDay } from './recent-days.ts';
import { countDaysPerReview } from './rhythm.ts';

interface PromptHistory {
  readonly row: CardRow | undefined;
  readonly today: StudyDay;
}

/** A prompt counts as this long, however long it really takes. */
export const PROMPT_MINUTES = 2;
/** Prompts get at most one in this many of the learner's minutes. */
const MINUTES_PER_PROMPT_MINUTE = 10;

/** Returns the number of prompts per day, which is at most one. */
export const getPromptRate = (minutesPerDay: number): number =>
  Math.min(1, minutesPerDay / MINUTES_PER_PROMPT_MINUTE / PROMPT_MINUTES);

export const countHandledPrompts = (collection: Collection): number =>
  collection.deck.prompts.filter(({ id }) => isHandledToday(collection, id)).length;

/** Whether the prompt was answered or put off today, wherever that happened. */
function isHandledToday({ rows, today }: Collection, promptId: string): boolean {
  const row = rows.get(promptId);
  return row !== undefined && (row.lastDay === today || isBuried(row.buriedUntil, today));
}

/** Lists the prompts that today's review has yet to ask, if it has the time. */
export function listWaitingPrompts(collection: Collection): readonly ExplainPromptSummary[] {
  const { deck, rows, settings, studyRows, today } = collection;
  if (!isReviewDay(studyRows.days, settings, today) || today < findNextAllowedDay(collection)) return [];
  const limit = Math.max(1, Math.floor(countDaysPerReview(settings, today) * getPromptRate(settings.minutesPerDay)));
  const getConceptDay = ({ concept }: ExplainPromptSummary): StudyDay =>
    findLastDay(
      collection,
      deck.prompts.filter((prompt) => prompt.concept === concept),
    );
  const lastDay = findLastDay(collection, deck.prompts);
  // Missed points don't go first twice running, or one hard prompt could keep out all the others.
  const getRank = (prompt: ExplainPromptSummary): number =>
    isPressing(collection, prompt) && rows.get(prompt.id)?.lastDay !== lastDay ? 0 : 1;
  // Among equals, the concept that was explained longest ago goes first, so a new concept doesn't wait behind repeats.
  return deck.prompts
    .map((prompt) => ({ prompt, rank: getRank(prompt), dueDay: getPromptDueDay(collection, prompt) }))
    .filter(({ dueDay }) => dueDay <= today)
    .sort((a, b) => a.rank - b.rank || getConceptDay(a.prompt) - getConceptDay(b.prompt) || a.dueDay - b.dueDay)
    .slice(0, Math.max(0, limit - countHandledPrompts(collection)))
    .map(({ prompt }) => prompt);
}

/** Outside a review, it doesn't matter what's due, so the prompt that was answered longest ago goes first. */
export const findStalestPrompt = <Prompt extends PromptHistory>(prompts: readonly Prompt[]): Prompt | undefined =>
  prompts.toSorted((a, b) => getAnswerDay(a) - getAnswerDay(b))[0];

/** Returns the first day after today on which a daily review could ask a prompt, or `Infinity` if there's none. */
export function findNextPromptDay(collection: Collection): StudyDay {
  const tomorrow = { ...collection, today: collection.today + 1 };
  const dueDays = collection.deck.prompts.map((prompt) => getPromptDueDay(collection, prompt));
  return Math.max(tomorrow.today, findNextAllowedDay(tomorrow), Math.min(...dueDays));
}

/** Whether it's the first prompt of a concept that hasn't been explained, or its last answer missed some points. */
function isPressing({ deck, rows }: Collection, prompt: ExplainPromptSummary): boolean {
  const siblings = deck.prompts.filter(({ concept }) => concept === prompt.concept);
  if (siblings.some(({ id }) => rows.get(id)?.memory)) return Boolean(rows.get(prompt.id)?.missedPoints?.length);
  return prompt === siblings.find(({ id }) => !rows.get(id)?.isSuspended);
}

/**
 * A pressing prompt is due from the day after its concept's lesson, and the others from the day after the course's last
 * section, so that prompts keep pace with the lessons. Returns `Infinity` until then, or if it's suspended.
 */
function getPromptDueDay(collection: Collection, prompt: ExplainPromptSummary): StudyDay {
  const { deck, rows, today } = collection;
  const { id, concept } = prompt;
  const row = rows.get(id);
  if (row?.isSuspended) return Infinity;
  const lesson = deck.masteryGoals.find((goal) => goal.id === concept)?.lesson ?? [];
  const lessonDay = findDayAfter(isPressing(collection, prompt) ? lesson : listCoreSectionIds(collection), collection);
  const earliestDay = isHandledToday(collection, id) ? today + 1 : 0;
  return Math.max(lessonDay, (row && getNextShowDay(row, today)) ?? 0, earliestDay);
}

/** With few minutes a day, some days have to pass between two prompts. */
function findNextAllowedDay(collection: Collection): StudyDay {
  const { deck, rows, settings, today } = collection;
  const earlierPrompts = deck.prompts.filter(({ id }) => rows.get(id)?.lastDay !== today);
  return findLastDay(collection, earlierPrompts) + Math.ceil(1 / getPromptRate(settings.minutesPerDay));
}

/** Returns the last day on which one of the prompts was answered, or 0. */
const findLastDay = ({ rows, today }: Collection, prompts: readonly ExplainPromptSummary[]): StudyDay =>
  Math.max(0, ...prompts.map(({ id }) => getAnswerDay({ row: rows.get(id), today })));

const getAnswerDay = ({ row, today }: PromptHistory): StudyDay =>
  row?.lastDay && !isImpossibleDay(row.lastDay, today) ? row.lastDay : 0;
