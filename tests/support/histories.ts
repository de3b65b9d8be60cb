/**
 * Makes random but realistic histories of three devices. On each of them, a learner answers, undoes answers and changes
 * settings. Clocks can be wrong, devices can move to another time zone, and now and then two devices merge their logs.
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

const actions = ['grade', 'grade', 'grade', 'check', 'undo', 'undo', 'manage', 'read', 'other', 'sync'] as const;

const step = fc.record({
  device: fc.nat(2),
  action: fc.constantFrom(...actions),
  /** Chooses one of the possibilities that the action offers. */
  pick: fc.nat(1000),
  card: fc.constantFrom('lease', 'fencing', 'quorum'),
  grade: fc.constantFrom(...grades),
  major: fc.constantFrom(1, 1, 1, 2),
  hoursLater: fc.constantFrom(0, 0.01, 5, 22, 60),
  /** How wrong the clock of the device is during this step. */
  clockHours: fc.constantFrom(0, 0, 0, -50, -1, 20, 24, 400),
  offset: fc.constantFrom(-480, 0, 120, 345, 840),
});
type LearnerAction = typeof step extends fc.Arbitrary<infer Value> ? Value : never;

export interface DeviceHistory {
  /** The log of each device. */
  readonly logs: readonly (readonly LogEvent[])[];
  /** The events of all devices, in the order in which they were written. */
  readonly all: readonly LogEvent[];
  /** For each event of `all`, the log of its device just before the event was written. */
  readonly known: ReadonlyMap<LogEvent, readonly LogEvent[]>;
}

export const historyArbitrary: fc.Arbitrary<DeviceHistory> = fc.array(step, { maxLength: 40 }).map(live);

/** All events of a history, in a random order of arrival. */
export const shuffledEventsArbitrary: fc.Arbitrary<readonly LogEvent[]> = historyArbitrary.chain(({ all }) =>
  fc.shuffledSubarray([...all], { minLength: all.length, maxLength: all.length }),
);

/** What a device with this log writes next: the event, and before it a correction of the clock if one is needed. */
export function buildNextEvents(
  log: readonly LogEvent[],
  device: string,
  body: EventBody,
  at: number,
  offset = 0,
): readonly ProgressEvent[] {
  const newToken = () => `${device}again`;
  const end = computeLogEndAfterMerge({ device, nextSeq: 1, nextTick: 0 }, log, findClockCorrections(log), newToken);
  const corrections = isAheadOfClock(end, at, 1) ? buildClockCorrectionEvents(log.filter(({ tick }) => tick > at)) : [];
  // A large correction consists of several events, and their common nonce shows that they belong together.
  const nonce = corrections.length > 0 ? `n${end.nextSeq}` : 'n';
  return stampEvents(end, corrections, [body], { at, offset }, nonce).events;
}

/** The next event of a device with this log. Throws if the clock has to be corrected first. */
export function buildNextEvent(
  log: readonly LogEvent[],
  device: string,
  body: EventBody,
  at: number,
  offset = 0,
): ProgressEvent {
  const [event, ...others] = buildNextEvents(log, device, body, at, offset);
  if (event === undefined || others.length > 0) throw new Error('the clock has to be corrected first');
  return event;
}

/** A grade as the review screen would write it. `busyDay` varies how many cards are due on each of the coming days. */
export function buildGradeEvent(
  log: readonly LogEvent[],
  card: string,
  grade: Grade,
  at: number,
  { offset = 0, major = 1, busyDay = 0 } = {},
): Extract<EventBody, { kind: 'cardGraded' }> {
  const row = replayCardRow(log, card);
  return {
    kind: 'cardGraded',
    card,
    major,
    during: 'review',
    elapsedMs: 4000,
    ...outcomeOf(row, card, grade, at, { offset, major, busyDay }),
  };
}

/** The row of a card, computed from the events of a log that concern it. */
export function replayCardRow(log: readonly LogEvent[], card: string): CardRow | undefined {
  const own = log.filter((event) => getEventSubjects(event).includes(`card:${card}`));
  return replaySubject('card', card, own, findClockCorrections(log), fsrs);
}

function outcomeOf(
  row: CardRow | undefined,
  card: string,
  grade: Grade,
  at: number,
  { offset, major, busyDay }: { offset: number; major: number; busyDay: number },
) {
  const isNew = row === undefined || row.major < major;
  const before: CardMemory = isNew ? { card, memory: null, lastDay: null, latestDay: null, reps: 0 } : row;
  const day = toStudyDay({ at, offset });
  const load = new Map(Array.from({ length: 40 }, (_, ahead) => [day + ahead, (ahead * busyDay) % 7]));
  return {
    grade,
    dueDay: computeDueDay(fsrs, before, day, grade, 0.9, load),
    memoryBefore: computeMemoryDigest(before),
    retention: 0.9,
  };
}

function live(steps: readonly LearnerAction[]): DeviceHistory {
  const logs: LogEvent[][] = [[], [], []];
  const all: LogEvent[] = [];
  const known = new Map<LogEvent, readonly LogEvent[]>();
  let hours = 0;
  for (const taken of steps) {
    hours += taken.hoursLater;
    const log = logs[taken.device] as LogEvent[];
    if (taken.action === 'sync') {
      const other = logs[(taken.device + 1 + (taken.pick % 2)) % 3] as LogEvent[];
      const union = [...new Map([...log, ...other].map((event) => [event.id, event])).values()];
      log.splice(0, log.length, ...union);
      other.splice(0, other.length, ...union);
      continue;
    }
    const at = START_MS + Math.round((hours + taken.clockHours) * HOUR_MS);
    const events = buildNextEvents(log, `device${taken.device}`, bodyOf(taken, log, at), at, taken.offset);
    for (const event of events) known.set(event, [...log]);
    log.push(...events);
    all.push(...events);
  }
  return { logs: logs.map((log) => sortEvents(log)), all, known };
}

function bodyOf(
  { action, pick, card, grade, major, offset }: LearnerAction,
  log: readonly LogEvent[],
  at: number,
): EventBody {
  const pickFrom = <Value>(values: readonly Value[]): Value => values[pick % values.length] as Value;
  const isRight = pick % 3 === 0;
  switch (action) {
    case 'check': {
      const row = replayCardRow(log, card);
      const outcome = outcomeOf(row, card, isRight ? 'good' : 'again', at, { offset, major, busyDay: pick });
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
      const targets = log.filter(
        (event): event is ProgressEvent => event.kind === 'cardGraded' || event.kind === 'checkAnswered',
      );
      const target = targets.length === 0 || pick % 9 === 0 ? undefined : pickFrom(targets);
      if (target === undefined || !('card' in target)) {
        return { kind: 'gradeUndone', target: 'device9-7-n', card, day: toStudyDay({ at, offset }) };
      }
      return { kind: 'gradeUndone', target: target.id, card: target.card, day: toStudyDay(target) };
    }
    case 'manage':
      return pickFrom<EventBody>([
        { kind: 'cardSuspended', card },
        { kind: 'cardResumed', card },
        { kind: 'cardBuried', card, until: toStudyDay({ at, offset }) + 1 },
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
      return buildGradeEvent(log, card, grade, at, { offset, major, busyDay: pick });
  }
}
