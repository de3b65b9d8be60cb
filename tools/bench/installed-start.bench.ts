/**
 * Measures the wait that a learner has every day: launching the installed app, offline, in a browser that has just
 * started.
 */
import type { BenchContext } from './bench-run.ts';
import { buildStartRows, type DailyStartTimes, timeOfflineStart } from './daily-start.ts';
import { type BenchDevice, installOnDevices } from './installed-app.ts';
import { createBenchLogs } from './logs.ts';
import type { BenchResult } from './measure.ts';
import { withProfilePage } from './profiles.ts';
import { buildComparisonRows, measureInTurns } from './turns.ts';

/** About as quickly as a person can tap a button that has just appeared. */
const REACTION_MS = 300;

export async function* benchInstalledStart(bench: BenchContext): AsyncIterable<BenchResult> {
  const { turns } = bench.effort;
  for (const log of await createBenchLogs(bench, [10])) {
    const devices = await installOnDevices(bench, log.backup);
    // A warm-up start that isn't counted, because the browser compiles and caches the scripts the first time.
    if (turns > 1) await measureInTurns(devices, 1, timeStart);
    yield* buildStartRows(log.name, await measureInTurns(devices, turns, timeStart));
    const tapSeries = await measureInTurns(devices, turns, (device) => timeStart(device, REACTION_MS));
    const what = `${log.name}: from a tap ${REACTION_MS} ms after Today appears to the first card`;
    yield* buildComparisonRows(what, tapSeries, ({ today, card }) => card - today - REACTION_MS);
  }
}

const timeStart = ({ profile, url }: BenchDevice, reactionMs = 0): Promise<DailyStartTimes> =>
  withProfilePage(profile, (page) => timeOfflineStart(page, url, reactionMs));
