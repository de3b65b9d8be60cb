import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { defaultSettings, weekdays } from '#study/progress/log/settings.ts';
import { foldCalendarLine, buildReminderCalendar, type Reminder } from '#view/features/reminder/reminder-calendar.ts';

const reminder = {
  // 22 November 2026, in days since 1 January 1970.
  day: 20_779,
  hour: 7,
  settings: defaultSettings,
  hasHadDeadline: false,
  at: Date.UTC(2026, 10, 22, 11, 5, 9),
  device: 'k3j9z',
  url: 'https://example.org/quorum/review/',
};
/** Splits an iCalendar file into lines, after rejoining any long lines that were folded. */
const unfoldLines = (text: string) => text.replaceAll('\r\n ', '').split('\r\n');

test('the reminder repeats daily at the same local time, in any time zone', () => {
  const lines = unfoldLines(buildReminderCalendar(reminder));
  expect(lines).toContain('DTSTART:20261122T070000');
  expect(lines).toContain('RRULE:FREQ=DAILY');
  expect(lines).toContain('DURATION:PT20M');
  expect(lines).toContain('URL:https://example.org/quorum/review/');
});

test('the file has a UTC timestamp, and its event ID contains the device ID', () => {
  const lines = unfoldLines(buildReminderCalendar(reminder));
  expect(lines).toContain('DTSTAMP:20261122T110509Z');
  expect(lines).toContain('UID:quorum-review-k3j9z');
});

test('the file’s components are nested correctly, and every line ends with CRLF', () => {
  const text = buildReminderCalendar(reminder);
  expect(text.endsWith('\r\n')).toBe(true);
  expect(text.replaceAll('\r\n', '')).not.toMatch(/[\r\n]/);
  const delimiterLines = unfoldLines(text).filter((line) => /^(BEGIN|END):/.test(line));
  expect(delimiterLines).toEqual([
    'BEGIN:VCALENDAR',
    'BEGIN:VEVENT',
    'BEGIN:VALARM',
    'END:VALARM',
    'END:VEVENT',
    'END:VCALENDAR',
  ]);
});

test('commas and line breaks in text values are escaped', () => {
  const description = unfoldLines(buildReminderCalendar(reminder)).find((line) => line.startsWith('DESCRIPTION:'));
  expect(description).toContain('\\nhttps://example.org/quorum/review/\\nIf you have installed Quorum\\, open');
});

test('a folded line has at most 75 octets per part, and unfolds to the original', async () => {
  await fc.assert(
    fc.property(fc.string({ unit: 'grapheme', maxLength: 300 }), (text) => {
      const line = text.replaceAll(/[\r\n]/g, '');
      const parts = foldCalendarLine(line).split('\r\n');
      expect(Math.max(...parts.map((part) => new TextEncoder().encode(part).length))).toBeLessThanOrEqual(75);
      expect(parts.map((part, index) => (index === 0 ? part : part.slice(1))).join('')).toBe(line);
    }),
  );
});

test('a later file has a higher revision, so that calendars accept its new time', () => {
  const getRevision = (at: number) => Number(/^SEQUENCE:(\d+)/m.exec(buildReminderCalendar({ ...reminder, at }))?.[1]);
  expect(getRevision(reminder.at + 1000)).toBeGreaterThan(getRevision(reminder.at));
  // iCalendar's SEQUENCE is a signed 32-bit integer.
  expect(getRevision(Date.UTC(2080, 0))).toBeLessThan(2 ** 31);
  expect(getRevision(0)).toBe(0);
});

test('if a link would open a browser without the progress, the reminder points to the icon instead', () => {
  const text = unfoldLines(buildReminderCalendar({ ...reminder, url: null })).join('\n');
  expect(text).toContain('Open Quorum from its icon.');
  expect(text).not.toMatch(/URL:|https?:/);
});

/**
 * Returns the start, duration and recurrence lines of a reminder for weekly reviews on Mondays. The reminder is created
 * on Sunday 22 November. `readyBy` is the learner's deadline as a study day, or 0 for no deadline.
 */
const buildMondaySchedule = (hour: number, readyBy = 0) =>
  unfoldLines(
    buildReminderCalendar({ ...reminder, hour, settings: { ...defaultSettings, reviewOn: 'monday', readyBy } }),
  ).filter((line) => /^(DTSTART|RRULE|DURATION)/.test(line));

test('with a weekly review, the reminder falls on that weekday and lasts for the whole week’s minutes', () => {
  // 140 minutes is seven days at the default 20 minutes a day.
  expect(buildMondaySchedule(7)).toEqual(['DTSTART:20261123T070000', 'DURATION:PT140M', 'RRULE:FREQ=WEEKLY']);
});

test('a weekly reminder in the small hours falls on the night after the weekday, when the review is open', () => {
  // A study day ends at 04:00, so 02:00 on Tuesday the 24th still belongs to Monday.
  expect(buildMondaySchedule(2)).toContain('DTSTART:20261124T020000');
});

test('a weekly reviewer’s events last for a day’s minutes up to a deadline, and for a week’s after it', () => {
  // The deadline's event runs from 22 to 25 November.
  expect(buildMondaySchedule(7, reminder.day + 3).join(' ')).toBe(
    'DTSTART:20261130T070000 DURATION:PT140M RRULE:FREQ=WEEKLY DTSTART:20261122T070000 DURATION:PT20M RRULE:FREQ=WEEKLY;BYDAY=MO,TU,WE,SU;COUNT=4',
  );
});

const DAY_MS = 86_400_000;
const HORIZON_DAYS = 60;
const upcomingDates = Array.from({ length: HORIZON_DAYS }, (_, index) => reminder.day + index);
const getWeekdayIndex = (date: number): number => (new Date(date * DAY_MS).getUTCDay() + 6) % 7;

/**
 * Imports files like a calendar that replaces events by `UID` but ignores `STATUS`. Returns the dates of its alarms.
 */
function listAlarmDates(...files: readonly string[]): readonly number[] {
  const events = files.flatMap((file) => file.split('BEGIN:VEVENT').slice(1));
  const latestEvents = new Map(events.map((event) => [/^UID:(.*)/m.exec(event)?.[1], event]));
  return [...latestEvents.values()]
    .filter((event) => event.includes('BEGIN:VALARM'))
    .flatMap(expandEvent)
    .sort((a, b) => a - b);
}

function expandEvent(event: string): readonly number[] {
  const start = Date.parse(/^DTSTART:(\d{4})(\d\d)(\d\d)/m.exec(event)!.slice(1).join('-')) / DAY_MS;
  const getCode = (date: number): string => 'MO TU WE TH FR SA SU'.split(' ')[getWeekdayIndex(date)]!;
  const codes = /BYDAY=([A-Z,]+)/.exec(event)?.[1] ?? getCode(start);
  // The start always counts as an occurrence, even if the rule doesn't match it.
  return upcomingDates
    .filter(
      (date) => date === start || (date > start && (event.includes('FREQ=DAILY') || codes.includes(getCode(date)))),
    )
    .slice(0, Number(/COUNT=(\d+)/.exec(event)?.[1] ?? Infinity));
}

const anyReminder: fc.Arbitrary<Reminder> = fc
  .record({
    hour: fc.constantFrom(0, 3, 4, 19),
    reviewOn: fc.oneof(fc.constant('everyDay' as const), fc.constantFrom(...weekdays)),
    readyBy: fc.oneof(fc.constant(0), fc.integer({ min: reminder.day - 3, max: reminder.day + 30 })),
    readyByWeekdays: fc.integer({ min: 0, max: 0b111_1111 }),
  })
  .map(({ hour, ...settings }) => ({
    ...reminder,
    hour,
    hasHadDeadline: true,
    settings: { ...defaultSettings, ...settings },
  }));

test('the reminder rings once on each chosen day up to a deadline, and on each review day after it', async () => {
  await fc.assert(
    fc.property(anyReminder, (current) => {
      const { readyBy, readyByWeekdays, reviewOn } = current.settings;
      const expectedDates = upcomingDates.filter((date) => {
        const studyDay = current.hour < 4 ? date - 1 : date;
        const weekday = getWeekdayIndex(studyDay);
        if (studyDay <= readyBy) return readyByWeekdays === 0 || (readyByWeekdays >> weekday) % 2 === 1;
        return reviewOn === 'everyDay' || reviewOn === weekdays[weekday];
      });
      expect(listAlarmDates(buildReminderCalendar(current))).toEqual(expectedDates);
    }),
  );
});

test('a new file leaves no alarm of an earlier one behind', async () => {
  // The events' IDs in the files of release 8318d0c6.
  const releasedFile = ['review', 'deadline']
    .map((name) => `BEGIN:VEVENT\nUID:quorum-${name}-k3j9z\nDTSTART:20261122T070000\nRRULE:FREQ=DAILY\nBEGIN:VALARM\n`)
    .join('');
  const anyFile = anyReminder.map(buildReminderCalendar);
  await fc.assert(
    fc.property(fc.oneof(anyFile, fc.constant(releasedFile)), anyFile, (earlierFile, file) => {
      expect(listAlarmDates(earlierFile, file)).toEqual(listAlarmDates(file));
    }),
  );
});
