/** Lets a simulated learner study for 90 days, with the queue, the session, the due days and the log of the app. */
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
/** About as many as the course has. */
export const SIMULATED_CARD_COUNT = 320;
export const FIRST_SIMULATED_DAY = 20_800;

export interface SimulatedAnswer {
  readonly card: string;
  readonly day: number;
  readonly isRecalled: boolean;
  readonly elapsedMs: number;
  /** `null` for a new card. */
  readonly dueDay: number | null;
}

/** Every answer of the 90 days, and the day on which each card is due after them. */
export interface SimulatedStudy {
  readonly answers: readonly SimulatedAnswer[];
  readonly dueDays: readonly number[];
}

export async function studyWithQuorum(learner: SimulatedLearner, settings: Partial<Settings>): Promise<SimulatedStudy> {
  let tokens = 0;
  let day = FIRST_SIMULATED_DAY;
  const clock = { now: () => ({ at: (day + 0.5) * 86_400_000, offset: 0 }) };
  const progress = createMemoryStore(() => `token${++tokens}`);
  const services = { clock, progress, content: fixtureContent(withManyCards(SIMULATED_CARD_COUNT)) };
  const append = (body: EventBody) => unwrapValue(progress.append([body], clock.now()));
  await append({ kind: 'sectionRead', section: 'two-harbours', module: '9.1' });
  for (const [name, value] of Object.entries(settings)) {
    await append({ kind: 'settingChanged', name: name as SettingName, value });
  }

  const answers: SimulatedAnswer[] = [];
  for (; day < FIRST_SIMULATED_DAY + SIMULATED_DAY_COUNT; day++) {
    const queue = buildReview(await unwrapValue(readCollection(services)));
    let session = startSession(queue.entries, queue.leftMs);
    for (let open = getCurrentCard(session); open; open = getCurrentCard(session)) {
      const { card } = open;
      const preview = await unwrapValue(previewGrades(services, card, 1, queue.forgetting));
      const { grade, elapsedMs } = learner.answer(card, day);
      await append(createCardGradedEvent(preview, grade, 'review', elapsedMs));
      answers.push({ card, day, elapsedMs, isRecalled: grade !== 'again', dueDay: preview.row?.dueDay ?? null });
      session = gradeCurrentCard(session, grade, elapsedMs);
    }
  }
  return { answers, dueDays: (await unwrapValue(progress.rows('card'))).flatMap(({ dueDay }) => dueDay ?? []) };
}

export function computeStudyMetrics({ answers, dueDays }: SimulatedStudy, learner: SimulatedLearner) {
  const end = FIRST_SIMULATED_DAY + SIMULATED_DAY_COUNT;
  const due = answers.filter(({ day, dueDay }) => dueDay !== null && dueDay <= day);
  const fresh = answers.filter(({ dueDay }) => dueDay === null);
  const dayMs = new Map<number, number>();
  const asked = new Set<string>();
  let latestFirstAnswerMs = 0;
  for (const { card, day, elapsedMs } of answers) {
    const spentMs = (dayMs.get(day) ?? 0) + elapsedMs;
    dayMs.set(day, spentMs);
    if (!asked.has(`${day} ${card}`)) latestFirstAnswerMs = Math.max(latestFirstAnswerMs, spentMs);
    asked.add(`${day} ${card}`);
  }
  return {
    /** The share of due cards that were recalled. New cards and repeats within a day do not count. */
    retention: due.filter(({ isRecalled }) => isRecalled).length / due.length,
    reviewsPerDay: answers.length / SIMULATED_DAY_COUNT,
    longestDayMinutes: Math.max(...dayMs.values()) / 60_000,
    /** The same without the retries that end a day, which get their last try even at the time limit. */
    longestDayMinutesBeforeLastTries: latestFirstAnswerMs / 60_000,
    /** The longest that a due card had to wait, including those that are still waiting at the end. */
    longestWaitDays: Math.max(...due.map(({ day, dueDay }) => day - (dueDay ?? day)), end - Math.min(...dueDays)),
    introduced: fresh.length,
    lastIntroducedDay: fresh.at(-1)?.day,
    /** How many cards the learner would recall on the day after. */
    remembered: fresh.reduce((sum, { card }) => sum + learner.recall(card, end), 0),
  };
}
