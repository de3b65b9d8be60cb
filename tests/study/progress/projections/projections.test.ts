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

/** Replays these events, one second apart, and returns the resulting row. */
function replayRow<Kind extends SubjectKind>(
  kind: Kind,
  key: string,
  ...bodies: readonly EventBody[]
): RowsByKind[Kind] | undefined {
  const log: LogEvent[] = [];
  bodies.forEach((body, index) => log.push(buildNextEvent(log, 'a', body, NOON_MS + index * 1000)));
  return replayLog(log, fsrs).get(`${kind}:${key}`) as RowsByKind[Kind] | undefined;
}

const checkAnswer = (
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

test('a section remembers the last screen that was open, and stays read once it’s been read', () => {
  const reachScreen = (screen: number): EventBody => ({
    kind: 'sectionReached',
    section: 'leases',
    module: '5.2',
    screen,
  });
  const row = replayRow(
    'section',
    'leases',
    reachScreen(3),
    { kind: 'sectionRead', section: 'leases', module: '5.2' },
    reachScreen(1),
  );
  const added = { day: DAY, tick: NOON_MS + 1000 };
  expect(row).toEqual({
    section: 'leases',
    module: '5.2',
    screen: 1,
    added,
    isRead: true,
    readDay: DAY,
    lastDay: DAY,
  });
});

test('if a prompt is answered again, the last answer is kept', () => {
  const answer = (choice: string, isRight: boolean): EventBody => ({
    kind: 'promptAnswered',
    prompt: 'leases#guess',
    choice,
    isRight,
  });
  expect(replayRow('prompt', 'leases#guess', answer('a', false), answer('b', true))).toEqual({
    prompt: 'leases#guess',
    added: { day: DAY, tick: NOON_MS },
    choice: 'b',
    isRight: true,
  });
});

test('a check keeps the first answer to each question, in the order they were answered', () => {
  const row = replayRow(
    'check',
    'one',
    { kind: 'checkStarted', attempt: 'one', module: '5.1', items: ['x', 'y'] },
    checkAnswer('x', false, 'sure'),
    checkAnswer('y', true, 'guess'),
    checkAnswer('x', true, 'think'),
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
    replayRow(
      'calibration',
      'all',
      checkAnswer('x', false, 'sure'),
      checkAnswer('y', true, 'sure'),
      checkAnswer('z', true, 'guess'),
    ),
  ).toEqual({
    counts: { guess: { right: 1, of: 1 }, think: { right: 0, of: 0 }, sure: { right: 1, of: 2 } },
  });
});

test('a day counts everything that was done on it, and at most one minute for each grade', () => {
  const firstGrade = buildGradeEvent([], 'lease', 'good', NOON_MS);
  const slowGrade = { ...firstGrade, memoryBefore: 'something else', elapsedMs: 3_600_000 };
  const wrongAnswer = {
    ...checkAnswer('x', false, 'sure'),
    outcome: { ...buildGradeEvent([], 'quorum', 'again', NOON_MS) },
  };
  const row = replayRow(
    'day',
    String(DAY),
    firstGrade,
    slowGrade,
    wrongAnswer,
    checkAnswer('y', true, 'guess'),
    { kind: 'sectionRead', section: 'leases', module: '5.2' },
    { kind: 'checkFinished', attempt: 'one', module: '5.1', right: 1, of: 2, passed: false },
  );
  expect(row).toEqual({
    day: DAY,
    firstTick: NOON_MS,
    graded: 3,
    sectionsRead: 1,
    checksFinished: 1,
    puzzlesSolved: 0,
    questions: 0,
    hasOtherAnswers: true,
    // 4 seconds for the first grade, plus the one-minute limit for the slow one.
    reviewMs: 64_000,
  });
});

test('a setting accepts only valid values', () => {
  const changeSetting = (name: string, value: string | number | boolean) =>
    ({ kind: 'settingChanged', name, value }) as EventBody;
  expect(
    replayRow(
      'settings',
      'all',
      changeSetting('theme', 'dark'),
      changeSetting('retention', 0.85),
      changeSetting('letters', 'wide'),
    ),
  ).toEqual({
    ...defaultSettings,
    theme: 'dark',
    retention: 0.85,
    letters: 'wide',
  });
  expect(
    replayRow(
      'settings',
      'all',
      changeSetting('theme', 'mauve'),
      changeSetting('lines', 'wider'),
      changeSetting('retention', 7),
      changeSetting('minutesPerDay', 7.123456),
      changeSetting('shortcuts', 'no'),
      changeSetting('__proto__', 1),
      changeSetting('voice', 'low'),
    ),
  ).toEqual(defaultSettings);
});

test('an event that couldn’t be restored from a backup isn’t allowed into the log', () => {
  expect(checkEventLimits({ kind: 'conceptKept', concept: 'lease' })).toBeNull();
  expect(checkEventLimits({ ...buildGradeEvent([], 'lease', 'good', NOON_MS), elapsedMs: Number.NaN })).toBe(
    'a number in cardGraded is not finite',
  );
  expect(checkEventLimits({ kind: 'cardReworded', card: 'lease', prompt: 'x'.repeat(100_000), answer: '' })).toBe(
    'cardReworded is longer than 100000 characters',
  );
});

test('a section that is marked as known can be unmarked, but a section that was read stays read', () => {
  const location = { section: 'leases', module: '5.2' };
  const markKnown = (isKnown: boolean): EventBody => ({ kind: 'sectionMarked', ...location, isKnown });
  const readEvent: EventBody = { kind: 'sectionRead', ...location };
  expect(replayRow('section', 'leases', markKnown(true))).toMatchObject({ isRead: true, isSkipped: true });
  expect(replayRow('section', 'leases', markKnown(true), markKnown(false))?.isRead).toBe(false);
  const rowReadLater = replayRow('section', 'leases', markKnown(true), readEvent, markKnown(false));
  expect([rowReadLater?.isRead, rowReadLater?.isSkipped]).toEqual([true, undefined]);
});

test('a missed question is remembered until it is answered correctly on a later day', () => {
  const correctRetry: EventBody = { kind: 'questionAnswered', item: 'a', module: '5.1', card: 'lease', isRight: true };
  const getMissedAfterRetry = (delayMs: number) => {
    const miss = buildNextEvent([], 'a', checkAnswer('a', false, 'think'), NOON_MS);
    const log = [miss, buildNextEvent([miss], 'a', correctRetry, NOON_MS + delayMs)];
    return (replayLog(log, fsrs).get('practice:all') as RowsByKind['practice']).missed;
  };
  expect(getMissedAfterRetry(1000)).toEqual([{ item: 'a', module: '5.1', card: 'lease', day: DAY }]);
  expect(getMissedAfterRetry(86_400_000)).toEqual([]);
});

test('drills count as practice, and each family keeps its last two answers', () => {
  const drill = (family: string, level: number): EventBody => ({ kind: 'drillAnswered', family, level, isRight: true });
  const answers = [drill('a', 1), drill('b', 1), drill('a', 1), drill('a', 2)];
  const storedAnswers = replayRow('practice', 'all', ...answers)?.drills.map(({ family, level }) => family + level);
  expect(storedAnswers).toEqual(['b1', 'a1', 'a2']);
  expect(replayRow('day', String(DAY), ...answers)?.questions).toBe(4);
});
