import type { BenchContext } from './bench-run.ts';
import { formatRoundedNumber } from './measure.ts';
import { createReturningLearnerBackup } from './returning-learner.ts';
import { createYearLearnerBackup, parseBackupEvents } from './year-learner.ts';

export interface BenchLog {
  /** Such as "159 events". */
  readonly name: string;
  readonly backup: string;
}

/** Returns a beginner's log, and then one for each number of `years`. `--short` only takes the last of those. */
export async function createBenchLogs(
  { root, effort: { scale } }: BenchContext,
  years: readonly number[],
): Promise<readonly BenchLog[]> {
  const backups = await Promise.all([
    createReturningLearnerBackup(root),
    ...years.slice(scale < 1 ? -1 : 0).map((count) => createYearLearnerBackup(root, count * scale)),
  ]);
  return backups.map((backup) => ({ name: `${formatRoundedNumber(parseBackupEvents(backup).length)} events`, backup }));
}
