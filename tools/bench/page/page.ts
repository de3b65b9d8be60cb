import { fillStore, timeQueue } from './large-store.ts';
import { timeReplay } from './timed-replay.ts';
import { prepareBackup, restore } from './timed-restore.ts';
import { gradeDuringSync, runSync, study } from './timed-sync.ts';

/** The functions that the benchmark calls from outside the page. */
const benches = { fillStore, timeQueue, timeReplay, prepareBackup, restore, runSync, study, gradeDuringSync };
export type PageBenches = typeof benches;

(globalThis as unknown as { benches: PageBenches }).benches = benches;
