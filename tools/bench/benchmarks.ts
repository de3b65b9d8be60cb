import type { Benchmark } from './bench-run.ts';
import { benchBytes } from './bytes.bench.ts';
import { benchDays } from './days.bench.ts';
import { benchDesign } from './design.bench.ts';
import { benchImport, benchPackages, benchRestore } from './files.bench.ts';
import { benchGrading } from './grading.bench.ts';
import { benchLearners } from './learners.bench.ts';
import { benchOwnCards } from './own-cards.bench.ts';
import { benchPages } from './pages.bench.ts';
import { benchPractice } from './practice.bench.ts';
import { benchProofs } from './proofs.bench.ts';
import { benchQueue } from './queue.bench.ts';
import { benchLongLog, benchRelaunch } from './relaunch.bench.ts';
import { benchReplay } from './replay.bench.ts';
import { benchSearch } from './search.bench.ts';
import { benchShapes } from './shapes.bench.ts';
import { benchSimulator } from './simulator.bench.ts';
import { benchSize } from './size.bench.ts';
import { benchSync } from './sync.bench.ts';
import { benchBoard } from './table.bench.ts';
import { benchTaps } from './taps.bench.ts';
import { benchUpdate } from './update.bench.ts';

/** All the benchmarks by name, in the order they run. */
export const allBenchmarks: Readonly<Record<string, Benchmark>> = {
  bytes: benchBytes,
  pages: benchPages,
  relaunch: benchRelaunch,
  'long-log': benchLongLog,
  practice: benchPractice,
  update: benchUpdate,
  grading: benchGrading,
  table: benchBoard,
  taps: benchTaps,
  size: benchSize,
  queue: benchQueue,
  cards: benchOwnCards,
  import: benchImport,
  packages: benchPackages,
  shapes: benchShapes,
  learners: benchLearners,
  days: benchDays,
  simulator: benchSimulator,
  replay: benchReplay,
  browser: benchRestore,
  sync: benchSync,
  design: benchDesign,
  search: benchSearch,
  proofs: benchProofs,
};
