import { expect, test } from 'vitest';
import { type EventBody, type LogEvent } from '#study/progress/log/event.ts';
import { defaultSettings } from '#study/progress/log/settings.ts';
import { checkEventLimits } from '#study/progress/log/log-limits.ts';
import { replayLog } from '#study/progress/projections/replay.ts';
import type { RowsByKind, SubjectKind } from '#study/progress/projections/rows.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { buildNextEvent, buildGradeEvent } from '#tests/support/histories.ts';

const NOON_MS = Date.UTC(2026, 2, 1, 12);
const DAY = toStudyDay({ at: NOON_MS, offset: 0 });

/** The row that results from these events, which are one second apart. */
function rowAfter<Kind extends SubjectKind>(
  kind: Kind,
  key: string,
  ...bodies: readonly EventBody[]
): RowsByKind[Kind] | undefined {
  const log: LogEvent[] = [];
  bodies.forEach((body, index) => log.push(buildNextEvent(log, 'a', body, NOON_MS + index * 1000)));
  return replayLog(log, fsrs).get(`${kind}:${key}`) as RowsByKind[Kind] | undefined;
}

const answered = (
  item: string,
  isRight: boolean,
  confidence: 'guess' | 'think' | 'sure',
): Extract<EventBody, { kind: 'checkAnswered' }> => ({
  kind: 'checkAnswered',
  attempt: 'one',
  module: '5.1',
  item,
  objective: 'name-it',
  response: { kind: 'single', chosen: 'a' },
  isRight,
  score: isRight ? 1 : 0.5,
  confidence,
  card: 'lease',
  major: 1,
  outcome: null,
});

test('a section remembers the screen that was open last, and once it is read, it stays read', () => {
  const reached = (screen: number): EventBody => ({ kind: 'sectionReached', section: 'leases', module: '5.2', screen });
  const row = rowAfter(
    'section',
    'leases',
    reached(3),
    { kind: 'sectionRead', section: 'leases', module: '5.2' },
    reached(1),
  );
  const added = { day: DAY, tick: NOON_MS + 1000 };
  expect(row).toEqual({
    section: 'leases',
    module: '5.2',
    screen: 1,
    added,
    isRead: true,
    readDay: DAY,
    lastAt: NOON_MS + 2000,
  });
});

test('if a prompt is answered again, the last answer is kept', () => {
  const answer = (choice: string, isRight: boolean): EventBody => ({
    kind: 'promptAnswered',
    prompt: 'leases#guess',
    choice,
    isRight,
  });
  expect(rowAfter('prompt', 'leases#guess', answer('a', false), answer('b', true))).toEqual({
    prompt: 'leases#guess',
    added: { day: DAY, tick: NOON_MS },
    choice: 'b',
    isRight: true,
  });
});

test('a check keeps the first answer to each question, in the order of the answers', () => {
  const row = rowAfter(
    'check',
    'one',
    { kind: 'checkStarted', attempt: 'one', module: '5.1', items: ['x', 'y'] },
    answered('x', false, 'sure'),
    answered('y', true, 'guess'),
    answered('x', true, 'think'),
    { kind: 'checkFinished', attempt: 'one', module: '5.1', right: 1, of: 2, passed: false },
  );
  expect(row).toMatchObject({
    module: '5.1',
    items: ['x', 'y'],
    startedAt: NOON_MS,
    result: { right: 1, of: 2, passed: false, at: NOON_MS + 4000 },
  });
  expect(row?.answers.map(({ item, isRight }) => [item, isRight])).toEqual([
    ['x', false],
    ['y', true],
  ]);
});

test('calibration counts each answer by how confident the learner was', () => {
  expect(
    rowAfter(
      'calibration',
      'all',
      answered('x', false, 'sure'),
      answered('y', true, 'sure'),
      answered('z', true, 'guess'),
    ),
  ).toEqual({
    counts: { guess: { right: 1, of: 1 }, think: { right: 0, of: 0 }, sure: { right: 1, of: 2 } },
  });
});

test('a day counts everything that was done on it, and at most one minute for each grade', () => {
  const first = buildGradeEvent([], 'lease', 'good', NOON_MS);
  const later = { ...first, memoryBefore: 'something else', elapsedMs: 3_600_000 };
  const missed = { ...answered('x', false, 'sure'), outcome: { ...buildGradeEvent([], 'quorum', 'again', NOON_MS) } };
  const row = rowAfter(
    'day',
    String(DAY),
    first,
    later,
    missed,
    answered('y', true, 'guess'),
    { kind: 'sectionRead', section: 'leases', module: '5.2' },
    { kind: 'checkFinished', attempt: 'one', module: '5.1', right: 1, of: 2, passed: false },
  );
  expect(row).toEqual({
    day: DAY,
    firstTick: NOON_MS,
    graded: 3,
    introduced: 2,
    sectionsRead: 1,
    checksFinished: 1,
    puzzlesSolved: 0,
    questions: 0,
    hasOtherAnswers: true,
    reviewMs: 64_000,
  });
});

test('a setting accepts only valid values', () => {
  const set = (name: string, value: string | number | boolean) =>
    ({ kind: 'settingChanged', name, value }) as EventBody;
  expect(rowAfter('settings', 'all', set('theme', 'dark'), set('retention', 0.85), set('letters', 'wide'))).toEqual({
    ...defaultSettings,
    theme: 'dark',
    retention: 0.85,
    letters: 'wide',
  });
  expect(
    rowAfter(
      'settings',
      'all',
      set('theme', 'mauve'),
      set('lines', 'wider'),
      set('retention', 7),
      set('shortcuts', 'no'),
      set('__proto__', 1),
      set('voice', 'low'),
    ),
  ).toEqual(defaultSettings);
});

test('an event that could not be restored from a backup may not enter the log', () => {
  expect(checkEventLimits({ kind: 'conceptKept', concept: 'lease' })).toBeNull();
  expect(checkEventLimits({ ...buildGradeEvent([], 'lease', 'good', NOON_MS), elapsedMs: Number.NaN })).toBe(
    'a number in cardGraded is not finite',
  );
  expect(checkEventLimits({ kind: 'cardReworded', card: 'lease', prompt: 'x'.repeat(100_000), answer: '' })).toBe(
    'cardReworded is longer than 100000 characters',
  );
});

test('a section that is marked as known can be unmarked, but a section that was read stays read', () => {
  const place = { section: 'leases', module: '5.2' };
  const marked = (isKnown: boolean): EventBody => ({ kind: 'sectionMarked', ...place, isKnown });
  const read: EventBody = { kind: 'sectionRead', ...place };
  expect(rowAfter('section', 'leases', marked(true))).toMatchObject({ isRead: true, isSkipped: true });
  expect(rowAfter('section', 'leases', marked(true), marked(false))?.isRead).toBe(false);
  const readLater = rowAfter('section', 'leases', marked(true), read, marked(false));
  expect([readLater?.isRead, readLater?.isSkipped]).toEqual([true, undefined]);
});

test('a missed question is remembered until it is answered correctly on a later day', () => {
  const retried: EventBody = { kind: 'questionAnswered', item: 'a', module: '5.1', card: 'lease', isRight: true };
  const missedAfter = (laterMs: number) => {
    const miss = buildNextEvent([], 'a', answered('a', false, 'think'), NOON_MS);
    const log = [miss, buildNextEvent([miss], 'a', retried, NOON_MS + laterMs)];
    return (replayLog(log, fsrs).get('practice:all') as RowsByKind['practice']).missed;
  };
  expect(missedAfter(1000)).toEqual([{ item: 'a', module: '5.1', card: 'lease', day: DAY }]);
  expect(missedAfter(86_400_000)).toEqual([]);
});

test('drills count as practice, and each family keeps its last two answers', () => {
  const drill = (family: string, level: number): EventBody => ({ kind: 'drillAnswered', family, level, isRight: true });
  const answers = [drill('a', 1), drill('b', 1), drill('a', 1), drill('a', 2)];
  const kept = rowAfter('practice', 'all', ...answers)?.drills.map(({ family, level }) => family + level);
  expect(kept).toEqual(['b1', 'a1', 'a2']);
  expect(rowAfter('day', String(DAY), ...answers)?.questions).toBe(4);
});
