import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { defaultSettings } from '#study/progress/log/settings.ts';
import { foldCalendarLine, buildReminderCalendar } from '#view/features/reminder/reminder-calendar.ts';

const reminder = {
  day: 20_779,
  hour: 7,
  settings: defaultSettings,
  at: Date.UTC(2026, 10, 22, 11, 5, 9),
  device: 'k3j9z',
  url: 'https://example.org/quorum/review/',
};
const linesOf = (text: string) => text.replaceAll('\r\n ', '').split('\r\n');

test('the reminder repeats daily at the same local time, in any time zone', () => {
  const lines = linesOf(buildReminderCalendar(reminder));
  expect(lines).toContain('DTSTART:20261122T070000');
  expect(lines).toContain('RRULE:FREQ=DAILY');
  expect(lines).toContain('DURATION:PT15M');
  expect(lines).toContain('URL:https://example.org/quorum/review/');
});

test('the file has a time stamp in UTC, and the id of its event contains that of the device', () => {
  const lines = linesOf(buildReminderCalendar(reminder));
  expect(lines).toContain('DTSTAMP:20261122T110509Z');
  expect(lines).toContain('UID:quorum-review-k3j9z');
});

test('a new file from the same device replaces the old reminder, because its event has the same id', () => {
  const uid = (text: string) => linesOf(text).find((line) => line.startsWith('UID:'));
  expect(uid(buildReminderCalendar({ ...reminder, hour: 20, at: reminder.at + 1 }))).toBe(
    uid(buildReminderCalendar(reminder)),
  );
});

test('the parts of the file are nested correctly, and every line ends with CRLF', () => {
  const text = buildReminderCalendar(reminder);
  expect(text.endsWith('\r\n')).toBe(true);
  expect(text.replaceAll('\r\n', '')).not.toMatch(/[\r\n]/);
  const frame = linesOf(text).filter((line) => /^(BEGIN|END):/.test(line));
  expect(frame).toEqual([
    'BEGIN:VCALENDAR',
    'BEGIN:VEVENT',
    'BEGIN:VALARM',
    'END:VALARM',
    'END:VEVENT',
    'END:VCALENDAR',
  ]);
});

test('commas and line breaks in a text are escaped', () => {
  const description = linesOf(buildReminderCalendar(reminder)).find((line) => line.startsWith('DESCRIPTION:'));
  expect(description).toContain(
    'DESCRIPTION:Your cards\\, 15 minutes at most.\\nhttps://example.org/quorum/review/\\n',
  );
});

test('a folded line has at most 75 octets in each part, and can be put together again', () => {
  fc.assert(
    fc.property(fc.string({ unit: 'grapheme', maxLength: 300 }), (text) => {
      const line = text.replaceAll(/[\r\n]/g, '');
      const parts = foldCalendarLine(line).split('\r\n');
      expect(Math.max(...parts.map((part) => new TextEncoder().encode(part).length))).toBeLessThanOrEqual(75);
      expect(parts.map((part, index) => (index === 0 ? part : part.slice(1))).join('')).toBe(line);
    }),
  );
});

test('a later file has a higher revision, so that a calendar takes its hour', () => {
  const revision = (at: number) => Number(/^SEQUENCE:(\d+)/m.exec(buildReminderCalendar({ ...reminder, at }))?.[1]);
  expect(revision(reminder.at + 1000)).toBeGreaterThan(revision(reminder.at));
  expect(revision(Date.UTC(2080, 0))).toBeLessThan(2 ** 31);
  expect(revision(0)).toBe(0);
});

test('if a link would open a browser without the progress, the reminder points to the icon instead', () => {
  const text = linesOf(buildReminderCalendar({ ...reminder, url: null })).join('\n');
  expect(text).toContain('Open Quorum from its icon.');
  expect(text).not.toMatch(/URL:|https?:/);
});

/** The reminder is made on Sunday 22 November. */
const mondays = (hour: number, readyBy = 0) =>
  linesOf(
    buildReminderCalendar({ ...reminder, hour, settings: { ...defaultSettings, reviewOn: 'monday', readyBy } }),
  ).filter((line) => /^(DTSTART|RRULE|DURATION)/.test(line));

test('with a weekly review, the reminder comes on that weekday and has the minutes of the week', () => {
  expect(mondays(7)).toEqual(['DTSTART:20261123T070000', 'DURATION:PT105M', 'RRULE:FREQ=WEEKLY']);
});

test('a weekly reminder in the small hours comes in the night after the weekday, when the review is open', () => {
  expect(mondays(2)).toContain('DTSTART:20261124T020000');
});

test('a deadline has a reminder on each of its days, and the weekly one begins after it', () => {
  expect(mondays(7, reminder.day + 3).join(' ')).toBe(
    'DTSTART:20261130T070000 DURATION:PT105M RRULE:FREQ=WEEKLY DTSTART:20261122T070000 DURATION:PT15M RRULE:FREQ=DAILY;COUNT=4',
  );
});
