import { expect } from 'vitest';
import type { EventBody, LogEvent, WritingEdit } from '#study/progress/log/event.ts';
import { replayLog } from '#study/progress/projections/replay.ts';
import { buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import type { WritingKind, WritingRow } from '#study/progress/writing/writing.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { buildNextEvents } from './histories.ts';

export const START_MS = Date.UTC(2026, 2, 1);

/** Creates three devices that edit the same writing, and now and then restore each other's backups. */
export function createWritingDevices(kind: WritingKind) {
  const logs: (readonly LogEvent[])[] = [[], [], []];
  const logOf = (device: number) => logs[device] ?? [];
  let eventCount = 0;
  const append = (device: number, body: EventBody, clockErrorHours = 0) => {
    const timeMs = START_MS + ++eventCount * 1000 + clockErrorHours * 3_600_000;
    logs[device] = [...logOf(device), ...buildNextEvents(logOf(device), `d${device}`, body, timeMs)];
  };
  const merge = (to: number, from: number) => {
    logs[to] = [...new Set([...logOf(to), ...logOf(from)])];
  };
  /** Returns the writing's row, as computed from this device's log. */
  const rowOn = (device: number) => replayLog(logOf(device), fsrs).get(`${kind}:key`) as WritingRow | undefined;
  return {
    logOf,
    append,
    merge,
    rowOn,
    write: (device: number, edit: WritingEdit | null, clockErrorHours = 0) => {
      for (const body of buildTextsWrittenEvents(kind, [edit], `v${eventCount}`)) append(device, body, clockErrorHours);
    },
    /** Gives every device all the events, expects them all to end up with the same row, and returns that row. */
    exchange: () => {
      for (const [to, from] of [
        [0, 1],
        [0, 2],
        [1, 0],
        [2, 0],
      ] as const) {
        merge(to, from);
      }
      expect([rowOn(1), rowOn(2)]).toEqual([rowOn(0), rowOn(0)]);
      return rowOn(0);
    },
  };
}
