import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { defaultSettings } from '#study/progress/log/settings.ts';
import { foldCalendarLine, buildReminderCalendar } from '#view/features/reminder/reminder-calendar.ts';

const reminder = {
  // 22 November 2026, in days since 1 January 1970.
  day: 20_779,
  hour: 7,
  settings: defaultSettings,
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
  expect(lines).toContain('DURATION:PT15M');
  expect(lines).toContain('URL:https://example.org/quorum/review/');
});

test('the file has a UTC timestamp, and its event ID contains the device ID', () => {
  const lines = unfoldLines(buildReminderCalendar(reminder));
  expect(lines).toContain('DTSTAMP:20261122T110509Z');
  expect(lines).toContain('UID:quorum-review-k3j9z');
});

test('a new file from the same device replaces the old reminder, because its event has the same ID', () => {
  const findUidLine = (text: string) => unfoldLines(text).find((line) => line.startsWith('UID:'));
  expect(findUidLine(buildReminderCalendar({ ...reminder, hour: 20, at: reminder.at + 1 }))).toBe(
    findUidLine(buildReminderCalendar(reminder)),
  );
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
  expect(description).toContain(
    'DESCRIPTION:Your cards\\, 15 minutes at most.\\nhttps://example.org/quorum/review/\\n',
  );
});

test('a folded line has at most 75 octets per part, and unfolds to the original', () => {
  fc.assert(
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
  // 105 minutes is seven days at the default 15 minutes a day.
  expect(buildMondaySchedule(7)).toEqual(['DTSTART:20261123T070000', 'DURATION:PT105M', 'RRULE:FREQ=WEEKLY']);
});

test('a weekly reminder in the small hours falls on the night after the weekday, when the review is open', () => {
  // A study day ends at 04:00, so 02:00 on Tuesday the 24th still belongs to Monday.
  expect(buildMondaySchedule(2)).toContain('DTSTART:20261124T020000');
});

test('a deadline adds a daily reminder up to that date, and the weekly reminder starts after it', () => {
  // The daily reminder runs from 22 to 25 November, which is four days.
  expect(buildMondaySchedule(7, reminder.day + 3).join(' ')).toBe(
    'DTSTART:20261130T070000 DURATION:PT105M RRULE:FREQ=WEEKLY DTSTART:20261122T070000 DURATION:PT15M RRULE:FREQ=DAILY;COUNT=4',
  );
});
