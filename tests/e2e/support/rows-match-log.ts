import { expect } from '@playwright/test';
import { replayLog } from '#study/progress/projections/replay.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import type { DatabaseDump } from './database.ts';

/** Checks that the stored rows equal the result of replaying the log, and that the counters in `head` match the log. */
export function expectRowsMatchLog({ events, rows, head }: DatabaseDump): void {
  const storedRows = rows.map(({ subject, row }) => [subject, row] as const);
  expect(Object.fromEntries(storedRows)).toEqual(Object.fromEntries(replayLog(events, fsrs)));
  expect(head.events).toBe(events.length);
  for (const { device, seq } of events) if (device === head.device) expect(seq).toBeLessThan(head.nextSeq);
}
