/** Times the main screens of the installed app, from Today's plan to a puzzle, for a beginner and after ten years. */
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import type { TrackIndex } from '#content/compiled.ts';
import { readShippedContent } from '#tests/e2e/support/course.ts';
import { fixCheckSeed } from '#tests/e2e/support/fixed-seed.ts';
import type { BenchContext } from './bench-run.ts';
import { type CaseTimes, timeCase } from './case-times.ts';
import { timeDailyStart } from './daily-start.ts';
import { type ExplainTimes, timeExplanation } from './explain-times.ts';
import { type BenchDevice, installOnDevices, withProfilePage } from './installed-app.ts';
import type { BenchResult } from './measure.ts';
import { setDeadline, timeMinutesForecast, timeTodaysPlan } from './plan-times.ts';
import { timePuzzleMove } from './puzzle-times.ts';
import { type QuizTimes, timeQuiz } from './quiz-times.ts';
import { createReturningLearnerBackup } from './returning-learner.ts';
import { timePageLoad } from './stopwatch.ts';
import { throttleCpu } from './throttle.ts';
import { buildComparisonRows, measureInTurns } from './turns.ts';
import { prepareBenchSites } from './versions.ts';
import { createYearLearnerBackup, parseBackupEvents } from './year-learner.ts';

const YEARS = 10;
const MAX_TURNS = 5;

const caseTapNames: Readonly<Record<keyof CaseTimes, string>> = {
  start: 'starting a case',
  open: 'opening it from Questions to ask',
  pick: 'picking a sentence',
  verdict: 'the verdict on a case',
  fixes: 'showing the fixes',
  fix: 'choosing a fix',
};

const explainTapNames: Readonly<Record<keyof ExplainTimes, string>> = {
  open: 'opening a prompt',
  points: 'showing its points',
  result: 'saving the explanation',
  practice: 'starting to practise the weakest ideas',
};

interface PageTimes {
  readonly today: number;
  readonly card: number;
  readonly progress: number;
  /** The size of the JavaScript heap once Progress is shown, including garbage. */
  readonly heapBytes: number;
}

export async function* benchPractice(bench: BenchContext): AsyncIterable<BenchResult> {
  yield* measureLog(bench, await createReturningLearnerBackup(bench.root));
  yield* measureLog(bench, await createYearLearnerBackup(bench.root, bench.effort.scale * YEARS));
}

async function* measureLog(bench: BenchContext, backup: string): AsyncIterable<BenchResult> {
  const eventCount = parseBackupEvents(backup).length;
  const what = `${eventCount.toLocaleString('en')} events, 4× CPU`;
  const turns = Math.min(bench.effort.loads, MAX_TURNS);
  const folder = join(bench.tempFolder, `practice-${eventCount}`);
  const devices = await installOnDevices(folder, prepareBenchSites(bench), backup);
  const pageSeries = await measureInTurns(devices, turns, ({ profile, url }) =>
    withProfilePage(profile, (page) => timePages(page, url)),
  );
  yield* buildComparisonRows(`${what}: Today offers the review`, pageSeries, ({ today }) => today);
  yield* buildComparisonRows(`${what}: the first card works`, pageSeries, ({ card }) => card);
  yield* buildComparisonRows(`${what}: Progress`, pageSeries, ({ progress }) => progress);
  for (const { name, results } of pageSeries) {
    const megabytes = Math.max(...results.map(({ heapBytes }) => heapBytes)) / 2 ** 20;
    yield { what: `  the largest heap of ${name}`, measured: `${Math.round(megabytes)} MB`, budget: '' };
  }

  const measureTap = async (tap: string, time: typeof timeTodaysPlan) => {
    const series = await measureInTurns(devices, turns, ({ profile, url }) =>
      withProfilePage(profile, (page) => time(page, url)),
    );
    return buildComparisonRows(`${what}: ${tap}`, series, (ms) => ms);
  };
  yield* await measureTap('Today’s plan', timeTodaysPlan);
  yield* await measureTap('the forecasts for Minutes a day', timeMinutesForecast);
  yield* await measureTap('a move in a puzzle', timePuzzleMove);

  // A quiz can only be taken once a day, so each turn takes another.
  const quizIds = readShippedContent<TrackIndex>('track').keyConcepts.map(({ id }) => id);
  const takers = devices.map((device) => ({ ...device, quizIdsLeft: [...quizIds] }));
  const quizSeries = await measureInTurns(takers, turns, (device) =>
    withProfilePage(device.profile, (page) => timeQuizAndExam(page, device, device.quizIdsLeft.shift() ?? '')),
  );
  for (const [kind, name] of [
    ['quiz', 'a quiz'],
    ['exam', 'the exam'],
  ] as const) {
    yield* buildComparisonRows(`${what}: starting ${name}`, quizSeries, (times) => times[kind].start);
    yield* buildComparisonRows(`${what}: the result of ${name}`, quizSeries, (times) => times[kind].result);
  }

  const caseSeries = await measureInTurns(devices, turns, ({ profile, url }) =>
    withProfilePage(profile, async (page) => {
      await page.context().setOffline(true);
      await fixCheckSeed(page.context());
      return timeCase(page, url);
    }),
  );
  for (const [tap, name] of Object.entries(caseTapNames) as [keyof CaseTimes, string][]) {
    yield* buildComparisonRows(`${what}: ${name}`, caseSeries, (times) => times[tap]);
  }

  const explainers = devices.map((device) => ({ ...device, conceptIdsLeft: [...quizIds] }));
  const explainSeries = await measureInTurns(explainers, turns, ({ profile, url, conceptIdsLeft }) =>
    withProfilePage(profile, async (page) => {
      await page.context().setOffline(true);
      return timeExplanation(page, url, conceptIdsLeft.shift() ?? '');
    }),
  );
  for (const [tap, name] of Object.entries(explainTapNames) as [keyof ExplainTimes, string][]) {
    yield* buildComparisonRows(`${what}: ${name}`, explainSeries, (times) => times[tap]);
  }

  // This comes last, because a deadline changes the plan that every other screen makes.
  for (const { profile, url } of devices) await withProfilePage(profile, (page) => setDeadline(page, url));
  yield* await measureTap('Today’s plan with a deadline’s estimate', timeTodaysPlan);
}

async function timePages(page: Page, url: string): Promise<PageTimes> {
  await page.context().setOffline(true);
  await throttleCpu(page);
  const { today, card } = await timeDailyStart(page, url);
  // The page only links to the course record once it has read the log.
  const progress = await timePageLoad(page, `${url}you/`, 'main a[href$="you/record/"]');
  const devTools = await page.context().newCDPSession(page);
  const { totalSize } = await devTools.send('Runtime.getHeapUsage');
  return { today, card, progress, heapBytes: totalSize };
}

async function timeQuizAndExam(
  page: Page,
  { url, root }: BenchDevice,
  quizId: string,
): Promise<Record<'quiz' | 'exam', QuizTimes>> {
  await page.context().setOffline(true);
  await fixCheckSeed(page.context());
  return {
    quiz: await timeQuiz(page, `${url}quiz/${quizId}/`, 'quiz', root),
    exam: await timeQuiz(page, `${url}exam/`, 'exam', root),
  };
}
