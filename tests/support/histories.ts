/**
 * Generates random but realistic histories for three devices. On each device, a learner answers cards, undoes answers
 * and changes settings. Clocks can be wrong, devices can change time zone, and now and then two devices merge their
 * logs.
 */
import * as fc from 'fast-check';
import type { EventBody, LogEvent, ProgressEvent } from '#study/progress/log/event.ts';
import {
  buildClockCorrectionEvents,
  computeLogEndAfterMerge,
  isAheadOfClock,
  stampEvents,
} from '#study/progress/log/log-end.ts';
import { findClockCorrections, sortEvents } from '#study/progress/log/event-order.ts';
import { replaySubject } from '#study/progress/projections/replay.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import { getEventSubjects } from '#study/progress/projections/subjects.ts';
import { type CardMemory, computeDueDay, computeMemoryDigest } from '#study/scheduling/card-schedule.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { type Grade, grades } from '#study/scheduling/memory.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';

const HOUR_MS = 3_600_000;
const START_MS = Date.UTC(2026, 2, 1, 9);

/** Duplicates make an action more likely. */
const actions = ['grade', 'grade', 'grade', 'check', 'undo', 'undo', 'manage', 'read', 'other', 'sync'] as const;

const actionArbitrary = fc.record({
  device: fc.nat(2),
  action: fc.constantFrom(...actions),
  /** A random number that selects one of the action's variants. */
  pick: fc.nat(1000),
  card: fc.constantFrom('lease', 'fencing', 'quorum'),
  grade: fc.constantFrom(...grades),
  /** The card's major revision. */
  major: fc.constantFrom(1, 1, 1, 2),
  hoursLater: fc.constantFrom(0, 0.01, 5, 22, 60),
  /** The error in the device's clock during this step, in hours. */
  clockHours: fc.constantFrom(0, 0, 0, -50, -1, 20, 24, 400),
  /** The time zone's offset from UTC, in minutes. */
  offset: fc.constantFrom(-480, 0, 120, 345, 840),
});
type LearnerAction = typeof actionArbitrary extends fc.Arbitrary<infer Value> ? Value : never;

export interface DeviceHistory {
  /** The log of each device. */
  readonly logs: readonly (readonly LogEvent[])[];
  /** The events from all devices, in the order they were written. */
  readonly all: readonly LogEvent[];
  /** Maps each event in `all` to its device's log just before the event was written. */
  readonly logsBeforeEvent: ReadonlyMap<LogEvent, readonly LogEvent[]>;
}

export const historyArbitrary: fc.Arbitrary<DeviceHistory> = fc
  .array(actionArbitrary, { maxLength: 40 })
  .map(simulateHistory);

/** All the events of a history, shuffled as if they had arrived in a random order. */
export const shuffledEventsArbitrary: fc.Arbitrary<readonly LogEvent[]> = historyArbitrary.chain(({ all }) =>
  fc.shuffledSubarray([...all], { minLength: all.length, maxLength: all.length }),
);

/**
 * Returns the events that a device with this log would write for `body`: any clock correction that's needed, and then
 * the event itself. `offset` is the UTC offset in minutes.
 */
export function buildNextEvents(
  log: readonly LogEvent[],
  device: string,
  body: EventBody,
  timeMs: number,
  offset = 0,
): readonly ProgressEvent[] {
  const newToken = () => `${device}again`;
  const logEnd = computeLogEndAfterMerge({ device, nextSeq: 1, nextTick: 0 }, log, findClockCorrections(log), newToken);
  const corrections = isAheadOfClock(logEnd, timeMs, 1)
    ? buildClockCorrectionEvents(log.filter(({ tick }) => tick > timeMs))
    : [];
  // A large correction is split into several events, and their shared nonce shows that they belong together.
  const nonce = corrections.length > 0 ? `n${logEnd.nextSeq}` : 'n';
  return stampEvents(logEnd, corrections, [body], { at: timeMs, offset }, nonce).events;
}

/** Returns the next event of a device with this log. Throws if the clock would have to be corrected first. */
export function buildNextEvent(
  log: readonly LogEvent[],
  device: string,
  body: EventBody,
  timeMs: number,
  offset = 0,
): ProgressEvent {
  const [event, ...extraEvents] = buildNextEvents(log, device, body, timeMs, offset);
  if (event === undefined || extraEvents.length > 0) throw new Error('the clock has to be corrected first');
  return event;
}

/**
 * Builds a `cardGraded` event body as the review screen would. `busyDay` is a seed that varies how many cards are due
 * on each of the coming days.
 */
export function buildGradeEvent(
  log: readonly LogEvent[],
  card: string,
  grade: Grade,
  timeMs: number,
  { offset = 0, major = 1, busyDay = 0 } = {},
): Extract<EventBody, { kind: 'cardGraded' }> {
  const row = replayCardRow(log, card);
  return {
    kind: 'cardGraded',
    card,
    major,
    during: 'review',
    elapsedMs: 4000,
    ...computeGradeOutcome(row, card, grade, timeMs, { offset, major, busyDay }),
  };
}

/** Computes a card's row by replaying its events in the log. */
export function replayCardRow(log: readonly LogEvent[], card: string): CardRow | undefined {
  const cardEvents = log.filter((event) => getEventSubjects(event).includes(`card:${card}`));
  return replaySubject('card', card, cardEvents, findClockCorrections(log), fsrs);
}

function computeGradeOutcome(
  row: CardRow | undefined,
  card: string,
  grade: Grade,
  timeMs: number,
  { offset, major, busyDay }: { offset: number; major: number; busyDay: number },
) {
  const isNew = row === undefined || row.major < major;
  const memoryBefore: CardMemory = isNew ? { card, memory: null, lastDay: null, latestDay: null, reps: 0 } : row;
  const day = toStudyDay({ at: timeMs, offset });
  const dueCounts = new Map(Array.from({ length: 40 }, (_, daysAhead) => [day + daysAhead, (daysAhead * busyDay) % 7]));
  return {
    grade,
    dueDay: computeDueDay(fsrs, memoryBefore, day, grade, 0.9, dueCounts),
    memoryBefore: computeMemoryDigest(memoryBefore),
    retention: 0.9,
  };
}

function simulateHistory(steps: readonly LearnerAction[]): DeviceHistory {
  const logs: LogEvent[][] = [[], [], []];
  const allEvents: LogEvent[] = [];
  const logsBeforeEvent = new Map<LogEvent, readonly LogEvent[]>();
  let elapsedHours = 0;
  for (const step of steps) {
    elapsedHours += step.hoursLater;
    const log = logs[step.device] as LogEvent[];
    if (step.action === 'sync') {
      const peerLog = logs[(step.device + 1 + (step.pick % 2)) % 3] as LogEvent[];
      const union = [...new Map([...log, ...peerLog].map((event) => [event.id, event])).values()];
      log.splice(0, log.length, ...union);
      peerLog.splice(0, peerLog.length, ...union);
      continue;
    }
    const timeMs = START_MS + Math.round((elapsedHours + step.clockHours) * HOUR_MS);
    const events = buildNextEvents(log, `device${step.device}`, buildEventBody(step, log, timeMs), timeMs, step.offset);
    for (const event of events) logsBeforeEvent.set(event, [...log]);
    log.push(...events);
    allEvents.push(...events);
  }
  return { logs: logs.map((log) => sortEvents(log)), all: allEvents, logsBeforeEvent };
}

function buildEventBody(
  { action, pick, card, grade, major, offset }: LearnerAction,
  log: readonly LogEvent[],
  timeMs: number,
): EventBody {
  const pickFrom = <Value>(values: readonly Value[]): Value => values[pick % values.length] as Value;
  const isRight = pick % 3 === 0;
  switch (action) {
    case 'check': {
      const row = replayCardRow(log, card);
      const outcome = computeGradeOutcome(row, card, isRight ? 'good' : 'again', timeMs, {
        offset,
        major,
        busyDay: pick,
      });
      const confidence = pickFrom(['guess', 'think', 'sure'] as const);
      const answer = {
        item: `item-${pick % 3}`,
        objective: 'name-it',
        response: { kind: 'single', chosen: 'a' },
        score: isRight ? 1 : 0,
      } as const;
      return {
        kind: 'checkAnswered',
        attempt: 'first',
        module: '5.1',
        ...answer,
        isRight,
        confidence,
        card,
        major,
        outcome: pick % 5 === 0 ? null : outcome,
      };
    }
    case 'undo': {
      const reset = log.findLast((event) => event.kind === 'cardReset');
      if (reset && 'card' in reset && pick % 2 === 0) {
        return { kind: 'resetUndone', target: reset.id, card: reset.card };
      }
      const targets = log.filter(
        (event): event is ProgressEvent => event.kind === 'cardGraded' || event.kind === 'checkAnswered',
      );
      const target = targets.length === 0 || pick % 9 === 0 ? undefined : pickFrom(targets);
      if (target === undefined || !('card' in target)) {
        return { kind: 'gradeUndone', target: 'device9-7-n', card, day: toStudyDay({ at: timeMs, offset }) };
      }
      return { kind: 'gradeUndone', target: target.id, card: target.card, day: toStudyDay(target) };
    }
    case 'manage':
      return pickFrom<EventBody>([
        { kind: 'cardSuspended', card },
        { kind: 'cardResumed', card },
        { kind: 'cardBuried', card, until: toStudyDay({ at: timeMs, offset }) + 1 },
        { kind: 'cardReset', card },
        { kind: 'cardReworded', card, prompt: `What is ${pick}?`, answer: 'This.' },
      ]);
    case 'read':
      return pickFrom<EventBody>([
        { kind: 'sectionReached', section: 'leases', module: '5.2', screen: pick % 5 },
        { kind: 'sectionRead', section: 'leases', module: '5.2' },
        { kind: 'sectionMarked', section: 'leases', module: '5.2', isKnown: isRight },
        { kind: 'questionAnswered', item: `item-${pick % 3}`, module: '5.2', card, isRight },
        { kind: 'drillAnswered', family: 'leases', level: 1 + (pick % 3), isRight },
        { kind: 'promptAnswered', prompt: 'leases#guess', choice: `option-${pick}`, isRight },
      ]);
    case 'other':
      return pickFrom<EventBody>([
        { kind: 'conceptKept', concept: 'lease' },
        { kind: 'conceptDropped', concept: 'lease' },
        { kind: 'checkStarted', attempt: 'first', module: '5.1', items: ['item-0', 'item-1'] },
        { kind: 'checkFinished', attempt: 'first', module: '5.1', right: 1, of: 2, passed: false },
        { kind: 'designReviewSaved', review: 'shop', system: `Shop ${pick}`, answers: { failure: 'Retries.' } },
        { kind: 'designReviewDeleted', review: 'shop' },
        { kind: 'settingChanged', name: 'retention', value: 0.8 + (pick % 20) / 100 },
      ]);
    default:
      return buildGradeEvent(log, card, grade, timeMs, { offset, major, busyDay: pick });
  }
}
