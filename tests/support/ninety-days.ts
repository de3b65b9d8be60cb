/** Simulates 90 days of study, using the app's real review queue, session, scheduler and log. */
import type { Collection } from '#study/planner/collection.ts';
import { buildReview } from '#study/planner/review.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import type { SettingName, Settings } from '#study/progress/log/settings.ts';
import { getCurrentCard, gradeCurrentCard, startSession } from '#study/scheduling/session.ts';
import { createCardGradedEvent, previewGrades } from '#device/services/study/grading.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import { fixtureContent } from './fixture-content.ts';
import { withManyCards } from './many-cards.ts';
import { createMemoryStore } from './memory-store.ts';
import type { SimulatedLearner } from './simulated-learner.ts';
import { unwrapValue } from './stores.ts';

export const SIMULATED_DAY_COUNT = 90;
/** Roughly the number of cards in the course. */
export const SIMULATED_CARD_COUNT = 320;
/** A study day, counted in days since the Unix epoch. */
export const FIRST_SIMULATED_DAY = 20_800;

export interface SimulatedAnswer {
  readonly card: string;
  readonly day: number;
  readonly isRecalled: boolean;
  readonly elapsedMs: number;
  /** `null` for a new card. */
  readonly dueDay: number | null;
}

/** Every answer given in the 90 days, and each card's due day at the end. */
export interface SimulatedStudy {
  readonly answers: readonly SimulatedAnswer[];
  readonly dueDays: readonly number[];
}

/** Also returns the collection from before the first review. */
export async function studyWithQuorum(
  learner: SimulatedLearner,
  settings: Partial<Settings>,
): Promise<SimulatedStudy & { readonly start: Collection }> {
  let tokenCount = 0;
  let day = FIRST_SIMULATED_DAY;
  const clock = { now: () => ({ at: (day + 0.5) * 86_400_000, offset: 0 }) };
  const progress = createMemoryStore(() => `token${++tokenCount}`);
  const content = fixtureContent(withManyCards(SIMULATED_CARD_COUNT));
  const deck = { ...(await content.deck()), masteryGoals: [] };
  const services = { clock, progress, content: { ...content, deck: async () => deck } };
  const append = (body: EventBody) => unwrapValue(progress.append([body], clock.now()));
  // With the course passed and no practice to do, the review has the whole day.
  await append({ kind: 'checkFinished', attempt: 'one', module: '9.1', right: 10, of: 10, passed: true });
  for (const [name, value] of Object.entries(settings)) {
    await append({ kind: 'settingChanged', name: name as SettingName, value });
  }

  const start = await unwrapValue(readCollection(services));
  const answers: SimulatedAnswer[] = [];
  for (; day < FIRST_SIMULATED_DAY + SIMULATED_DAY_COUNT; day++) {
    const queue = buildReview(await unwrapValue(readCollection(services)));
    let session = startSession(queue.entries, queue.leftMs);
    for (let entry = getCurrentCard(session); entry; entry = getCurrentCard(session)) {
      const { card } = entry;
      const preview = await unwrapValue(previewGrades(services, card, 1, queue.forgetting));
      const { grade, elapsedMs } = learner.answer(card, day);
      await append(createCardGradedEvent(preview, grade, 'review', elapsedMs));
      answers.push({ card, day, elapsedMs, isRecalled: grade !== 'again', dueDay: preview.row?.dueDay ?? null });
      session = gradeCurrentCard(session, grade, elapsedMs);
    }
  }
  return { start, answers, dueDays: (await unwrapValue(progress.rows('card'))).flatMap(({ dueDay }) => dueDay ?? []) };
}

export function computeStudyMetrics({ answers, dueDays }: SimulatedStudy, learner: SimulatedLearner) {
  const endDay = FIRST_SIMULATED_DAY + SIMULATED_DAY_COUNT;
  const dueAnswers = answers.filter(({ day, dueDay }) => dueDay !== null && dueDay <= day);
  const newCardAnswers = answers.filter(({ dueDay }) => dueDay === null);
  const msByDay = new Map<number, number>();
  for (const { day, elapsedMs } of answers) msByDay.set(day, (msByDay.get(day) ?? 0) + elapsedMs);
  return {
    /** The fraction of due cards that were recalled. New cards and same-day repeats don't count. */
    retention: dueAnswers.filter(({ isRecalled }) => isRecalled).length / dueAnswers.length,
    reviewsPerDay: answers.length / SIMULATED_DAY_COUNT,
    longestDayMinutes: Math.max(...msByDay.values()) / 60_000,
    /** The longest that any card was overdue, including cards that are still overdue at the end. */
    longestWaitDays: Math.max(
      ...dueAnswers.map(({ day, dueDay }) => day - (dueDay ?? day)),
      endDay - Math.min(...dueDays),
    ),
    introduced: newCardAnswers.length,
    /** The expected number of cards that the learner would recall on the day after the simulation ends. */
    remembered: newCardAnswers.reduce((sum, { card }) => sum + learner.recall(card, endDay), 0),
  };
}
