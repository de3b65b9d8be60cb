import { gradeDuringSync, runSync, study } from './timed-sync.ts';

/** The functions that `sync.bench.ts` calls from outside the page. */
const benches = { runSync, study, gradeDuringSync };
export type PageBenches = typeof benches;

(globalThis as unknown as { benches: PageBenches }).benches = benches;
