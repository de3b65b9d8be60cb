/**
 * Measures the wait that a learner has every day: launching the installed app, offline, in a browser that has just
 * started.
 */
import { join } from 'node:path';
import { LAST_RELEASE } from '#tests/support/other-commits.ts';
import type { BenchContext } from './bench-run.ts';
import type { DailyStartTimes } from './daily-start.ts';
import {
  BARE_PAGE_NAME,
  type BenchDevice,
  installOnDevices,
  timeOfflineStart,
  withProfilePage,
} from './installed-app.ts';
import type { BenchResult } from './measure.ts';
import { createReturningLearnerBackup } from './returning-learner.ts';
import { buildComparisonRows, measureInTurns } from './turns.ts';
import { prepareBenchSites } from './versions.ts';
import { createYearLearnerBackup } from './year-learner.ts';

/** The highest acceptable ratio to the last release's time. */
const goals = { [LAST_RELEASE]: 1 };
/** About as quickly as a person can tap a button that has just appeared. */
const REACTION_MS = 300;

export async function* benchRelaunch(bench: BenchContext): AsyncIterable<BenchResult> {
  const { loads } = bench.effort;
  const sites = [...prepareBenchSites(bench), { name: BARE_PAGE_NAME, root: join(bench.root, 'tools/bench/bare') }];
  const devices = await installOnDevices(
    join(bench.tempFolder, 'usual'),
    sites,
    await createReturningLearnerBackup(bench.root),
  );
  // A warm-up start that isn't counted, because the browser compiles and caches the scripts the first time.
  if (loads > 1) await measureInTurns(devices, 1, timeRelaunch);
  const series = await measureInTurns(devices, loads, timeRelaunch);
  const buildRows = (what: string, key: keyof DailyStartTimes, rowGoals = {}) =>
    buildComparisonRows(`offline relaunch, 4× CPU: ${what}`, series, (times) => times[key], rowGoals);
  yield* buildRows('first paint', 'firstPaint');
  yield* buildRows('Today offers the review', 'today', goals);
  yield* buildRows('tapping at once, the first card works', 'card', goals);
  yield* buildRows('showing its answer at once, it can be graded', 'grades');

  const appDevices = devices.filter(({ name }) => name !== BARE_PAGE_NAME);
  const tapSeries = await measureInTurns(appDevices, loads, (device) => timeRelaunch(device, REACTION_MS));
  const what = `offline relaunch, 4× CPU: from a tap ${REACTION_MS} ms after Today appears to the first card`;
  yield* buildComparisonRows(what, tapSeries, ({ today, card }) => card - today - REACTION_MS);
}

/** Measures how quickly the app starts for a learner with a year's log. */
export async function* benchLongLog(bench: BenchContext): AsyncIterable<BenchResult> {
  const turns = Math.min(bench.effort.loads, 5);
  const devices = await installOnDevices(
    join(bench.tempFolder, 'year'),
    prepareBenchSites(bench),
    await createYearLearnerBackup(bench.root, bench.effort.scale),
  );
  // The warm-up start isn't counted here either.
  if (turns > 1) await measureInTurns(devices, 1, timeRelaunch);
  const series = await measureInTurns(devices, turns, timeRelaunch);
  const what = 'after a year, offline relaunch, 4× CPU: Today offers the review';
  yield* buildComparisonRows(what, series, ({ today }) => today, goals);
  yield* buildComparisonRows('  tapping at once, the first card works', series, ({ card }) => card, goals);
}

const timeRelaunch = ({ profile, url }: BenchDevice, reactionMs = 0): Promise<DailyStartTimes> =>
  withProfilePage(profile, (page) => timeOfflineStart(page, url, reactionMs));
