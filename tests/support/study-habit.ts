/** A simulated learner who follows Today's main button, and takes exactly as long as each estimate. */
import { createRandom } from '#base/random.ts';
import { ownCardId } from '#content/own-cards/own-card-id.ts';
import { isPairWaiting } from '#study/assessment/cases/case-record.ts';
import { countDueCards } from '#study/planner/due-cards.ts';
import { PROMPT_MINUTES, countHandledPrompts } from '#study/planner/explain-prompts.ts';
import { listAvailableCards } from '#study/planner/new-cards.ts';
import { getDeadlinePace } from '#study/planner/pace.ts';
import { isReviewDay } from '#study/planner/recent-days.ts';
import { getMaxDayMinutes } from '#study/planner/rhythm.ts';
import { estimateStepMinutes } from '#study/planner/work.ts';
import { findPendingCheckStep } from '#study/progress/course/next-step.ts';
import { computeMastery } from '#study/progress/mastery/mastery.ts';
import { recallProbability } from '#study/scheduling/forgetting-curve.ts';
import { SECONDS_PER_CARD } from '#study/scheduling/review-time.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { type DailyLearner, type GradeChooser, createDailyLearner } from './daily-learner.ts';
import { unwrapValue } from './stores.ts';

export interface StudyHabit {
  /**
   * A weaker learner knows 60% of new cards instead of 80%, forgets three times as fast, fails each check once, and gets
   * 70% of quiz questions right instead of 90%, and 40% of cases instead of 60%.
   */
  readonly isWeaker?: boolean;
  /** The fraction of cards and questions that are missed, regardless of how often a card has been asked. */
  readonly missRate?: number;
  /** The learner fails this many of the checks once, starting with the first. */
  readonly failedChecks?: number;
  /** Whether the learner studies on this day. Day 0 is a Monday, and the default is every day. */
  readonly studiesOnDay?: (day: number) => boolean;
  /** The day from which the learner only reviews on Mondays. */
  readonly weeklyFromDay?: number;
  /** The number of cards that the learner imports on the second day. */
  readonly importedCards?: number;
  /** If it's set, those cards come with this many days' interval, and an equal share of them is due on each day. */
  readonly importedIntervalDays?: number;
  /** The number of days in which to finish the course, including the first. */
  readonly deadlineDays?: number;
  /** The number of course steps that the learner takes per day, if that's more than Today asks for. */
  readonly stepsADay?: number;
  /** The learner ignores lessons and practice after this many steps. */
  readonly maxSteps?: number;
  readonly takesChecksFirst?: boolean;
  /** The learner changes devices every day, and every third day has no sync before it. */
  readonly hasTwoDevices?: boolean;
}

export async function startHabit(content: ContentService, habit: StudyHabit, minutes: number, seed: number) {
  const random = createRandom(seed);
  const [newCardRecall, forgettingSpeed, quizAccuracy] = habit.isWeaker ? [0.6, 3, 0.7] : [0.8, 1, 0.9];
  const caseAccuracy = habit.isWeaker ? 0.4 : 0.6;
  const isRight = (chance: number) => random() < (habit.missRate ? 1 - habit.missRate : chance);
  const chooseGrade: GradeChooser = (row, today) => {
    const days = forgettingSpeed * (today - (row?.lastDay ?? today));
    return isRight(row?.memory ? recallProbability(row.memory, days) : newCardRecall) ? 'good' : 'again';
  };
  const firstDevice = await createDailyLearner(content, chooseGrade);
  const devices = habit.hasTwoDevices ? [firstDevice, await createDailyLearner(content, chooseGrade)] : [firstDevice];
  const firstDay = firstDevice.today();
  const studiesOnDay = habit.studiesOnDay ?? (() => true);
  await firstDevice.set('minutesPerDay', minutes);
  if (habit.deadlineDays) {
    await firstDevice.set('readyBy', firstDay + habit.deadlineDays - 1);
    await firstDevice.set(
      'readyByWeekdays',
      [0, 1, 2, 3, 4, 5, 6].filter(studiesOnDay).reduce((bits, day) => bits + 2 ** day, 0),
    );
  }

  /** Returns what Today's tasks took, without any steps that the learner took beyond them. */
  const studyTasks = async (learner: DailyLearner) => {
    const result = { minutes: 0, cases: 0, hasExam: false };
    for (let stepCount = 0; ;) {
      const { plan, rows } = await learner.day();
      const [task] = plan.open;
      if (task?.kind === 'review') {
        result.minutes += ((await learner.review()) * SECONDS_PER_CARD) / 60;
        continue;
      }
      if (rows.known.size >= (habit.maxSteps ?? Infinity)) return result;
      if (task?.kind === 'practice') {
        await learner.practise(task.practice, (_, { kind }) =>
          kind === 'case' ? random() < caseAccuracy : isRight(quizAccuracy),
        );
        result.minutes += task.practice.minutes;
        result.cases += Number(task.practice.kind === 'case');
        result.hasExam ||= task.practice.kind === 'exam';
      } else if (plan.step && (task || stepCount < (habit.stepsADay ?? 0))) {
        const step = (habit.takesChecksFirst && findPendingCheckStep(plan.step.module, rows)) || plan.step;
        const isFirstAttempt = rows.checks.every(({ module }) => module !== step.module.id);
        const isHard = habit.isWeaker || rows.modules.indexOf(step.module) < (habit.failedChecks ?? 0);
        await learner.take(step, isHard && isFirstAttempt ? 6 : 9);
        result.minutes += task ? estimateStepMinutes(step) : 0;
        stepCount++;
      } else return result;
    }
  };

  return {
    learner: firstDevice,
    /** Takes the minutes that the deadline names, if it needs more. Returns what it said. */
    async acceptPace() {
      const pace = getDeadlinePace((await firstDevice.day()).collection!);
      if ('minutes' in pace) await firstDevice.set('minutesPerDay', pace.minutes);
      return pace;
    },
    /** Lives through one day, and returns how it went. `visit` is `undefined` if the learner stayed away. */
    async liveDay() {
      const day = firstDevice.today() - firstDay;
      const learner = devices[day % devices.length]!;
      if (day % 3 > 0) await syncFromOthers(learner, devices);
      if (day === 1 && habit.importedCards) await importDeck(learner, habit.importedCards, habit.importedIntervalDays);
      if (day === habit.weeklyFromDay) await learner.set('reviewOn', 'monday');
      const tasks = studiesOnDay(day) ? await studyTasks(learner) : undefined;
      const result = await describeDay(learner, tasks);
      for (const device of devices) device.wait(1);
      return result;
    },
  };
}

async function describeDay<Tasks extends { minutes: number }>(learner: DailyLearner, tasks: Tasks | undefined) {
  const { collection: maybeCollection, rows, today } = await learner.day();
  const collection = maybeCollection!;
  const { deck, settings } = collection;
  const masteries = computeMastery(collection);
  const explained = deck.prompts.filter(({ id }) => collection.rows.get(id)?.memory);
  const prompts = countHandledPrompts(collection);
  const visit = tasks && {
    ...tasks,
    prompts,
    minutes: tasks.minutes + prompts * PROMPT_MINUTES,
    allowedMinutes: isReviewDay(rows.days, settings, today)
      ? getMaxDayMinutes(settings, today)
      : settings.minutesPerDay,
    /** The due cards that were left for another day. */
    backlog: countDueCards(collection),
    /** The course cards that are ready, but haven't been shown yet. */
    unseenCards: listAvailableCards(collection).map(({ id }) => id),
  };
  return {
    visit,
    hasExplainedAll: new Set(explained.map(({ concept }) => concept)).size === masteries.length,
    isMastered: masteries.every(({ status }) => status === 'mastered'),
    hasDoneCases: !deck.cases.some((item) => isPairWaiting(item, rows.practice?.cases ?? [])),
    isCoursePassed: rows.isCoursePassed,
  };
}

async function syncFromOthers(learner: DailyLearner, devices: readonly DailyLearner[]): Promise<void> {
  for (const other of devices.filter((device) => device !== learner)) {
    await unwrapValue(learner.services.progress.merge(await unwrapValue(other.services.progress.events())));
  }
}

async function importDeck(learner: DailyLearner, cardCount: number, intervalDays?: number): Promise<void> {
  const keys = Array.from({ length: cardCount }, (_, index) => `k${index}`);
  const edits = keys.map((key) => ({ key, texts: { prompt: `Why ${key}?`, answer: 'So.', import: 'deck' } }));
  await learner.log({ kind: 'textsWritten', of: 'ownCard', version: 'deck', edits });
  if (!intervalDays) return;
  const cards = keys.map((key, index) => {
    const dueDay = learner.today() + (index % intervalDays);
    const memory = { stability: intervalDays, difficulty: 5, lastDay: dueDay - intervalDays, dueDay };
    return { card: ownCardId(key, 'front'), memory };
  });
  await learner.log({ kind: 'schedulesImported', cards });
}
