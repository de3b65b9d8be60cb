import { benchActivityTaps } from './activity-taps.bench.ts';
import { benchBackupRestore } from './backup-restore.bench.ts';
import type { Benchmark } from './bench-run.ts';
import { benchDays } from './days.bench.ts';
import { benchDesignVerdict } from './design-verdict.bench.ts';
import { benchDownloadSize } from './download-size.bench.ts';
import { benchFirstSync } from './first-sync.bench.ts';
import { benchFirstVisit } from './first-visit.bench.ts';
import { benchImportExport } from './import-export.bench.ts';
import { benchInstalledStart } from './installed-start.bench.ts';
import { benchScreenOpening } from './screen-opening.bench.ts';
import { benchSearchRanking } from './search-ranking.bench.ts';
import { benchStartAfterUpdate } from './start-after-update.bench.ts';

/** All the benchmarks by name, in the order they run. `docs/measurements.md` describes each one. */
export const allBenchmarks: Readonly<Record<string, Benchmark>> = {
  'first-visit': benchFirstVisit,
  'installed-start': benchInstalledStart,
  'start-after-update': benchStartAfterUpdate,
  'screen-opening': benchScreenOpening,
  'activity-taps': benchActivityTaps,
  'import-export': benchImportExport,
  'backup-restore': benchBackupRestore,
  'first-sync': benchFirstSync,
  'design-verdict': benchDesignVerdict,
  'download-size': benchDownloadSize,
  days: benchDays,
  'search-ranking': benchSearchRanking,
};
