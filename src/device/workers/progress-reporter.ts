/** The page draws a frame for each report, so frequent reports would take CPU time away from the worker. */
const PROGRESS_INTERVAL_MS = 250;

/** Reports the first progress immediately, so that the bar appears, and then at most once per interval. */
export function createProgressReporter(send: (fraction: number) => void): (fraction: number) => void {
  let nextReportAtMs = 0;
  return (fraction) => {
    const nowMs = performance.now();
    if (fraction === 0 || nowMs < nextReportAtMs) return;
    nextReportAtMs = nowMs + PROGRESS_INTERVAL_MS;
    send(fraction);
  };
}
