/**
 * Builds an iCalendar file (RFC 5545) with an alarm on each review day. It doesn't read the clock, so the caller passes
 * in all dates and times.
 */
import { formatCount } from '#base/plural.ts';
import { weekdays, type Settings } from '#study/progress/log/settings.ts';
import { DAYS_PER_WEEK, getMaxDayMinutes, getWeekday } from '#study/planner/rhythm.ts';
import { DAY_MS, toLocalDate, toStudyDay, type StudyDay } from '#study/scheduling/study-day.ts';
import { planReminderDays, type ReminderSettings } from './reminder-days.ts';

const MAX_LINE_OCTETS = 75;
/**
 * An event's `SEQUENCE` is the number of seconds since this time, so a newer file replaces an older one in a calendar.
 */
const SEQUENCE_EPOCH_MS = Date.UTC(2025, 0, 1);
const OPEN_FROM_ICON_HINT =
  'If you have installed Quorum, open it from its icon, because a link may open a browser without your progress.';
const encoder = new TextEncoder();

export interface Reminder {
  /** Today's calendar date. Unlike the current study day, it changes at midnight. */
  readonly day: StudyDay;
  /** From 0 to 23, in the time zone that the calendar uses on that day. */
  readonly hour: number;
  readonly settings: ReminderSettings & Pick<Settings, 'minutesPerDay'>;
  /** Whether the learner has ever set a deadline, in which case an earlier file may have had an event for it. */
  readonly hasHadDeadline: boolean;
  /** When the file was created, in UTC milliseconds. */
  readonly at: number;
  /**
   * The device ID, which goes into each event's `UID`. A second file from the same device therefore updates the
   * reminder instead of adding another one.
   */
  readonly device: string;
  /** The review screen's absolute URL, or `null` if a link would open a browser without the learner's progress. */
  readonly url: string | null;
}

export function buildReminderCalendar(reminder: Reminder): string {
  const lines = [
    'BEGIN:VCALENDAR',
    'VERSION:2.0',
    'PRODID:-//Quorum//Review reminder//EN',
    'CALSCALE:GREGORIAN',
    ...buildEvents(reminder),
    'END:VCALENDAR',
  ];
  return lines.map((line) => `${foldCalendarLine(line)}\r\n`).join('');
}

/** Each name stands for one `UID`. They must never change, or a new file would stop replacing older ones. */
type EventName = 'review' | 'deadline';

/** A recurring calendar event. */
interface EventSeries {
  readonly name: EventName;
  /** The study day of its first alarm. */
  readonly firstDay: StudyDay;
  /** The event's `RRULE` value. */
  readonly rule: string;
}

/**
 * Returns the lines of the usual daily or weekly event, and of a second event for the days up to a deadline. Importing
 * a file never removes an event that the file leaves out, so the second event is cancelled once it's no longer needed.
 */
function buildEvents(reminder: Reminder): readonly string[] {
  const { day, hour, settings, hasHadDeadline } = reminder;
  const { deadlineDays, firstUsualDay } = planReminderDays(settings, getAlarmStudyDay(day, hour));
  const usualRule = settings.reviewOn === 'everyDay' ? 'FREQ=DAILY' : 'FREQ=WEEKLY';
  const usualLines = buildEventLines({ name: 'review', firstDay: firstUsualDay, rule: usualRule }, reminder);
  const [firstDay] = deadlineDays;
  if (firstDay === undefined) {
    return hasHadDeadline ? [...usualLines, ...buildCancelledLines('deadline', reminder)] : usualLines;
  }
  const rule = formatRule(deadlineDays.map((studyDay) => getAlarmDate(studyDay, hour)));
  return [...usualLines, ...buildEventLines({ name: 'deadline', firstDay, rule }, reminder)];
}

/** Returns the `RRULE` for a run of dates that fall on the same weekdays every week. */
function formatRule(dates: readonly number[]): string {
  const usedWeekdays = weekdays.filter((_, index) => dates.some((date) => getWeekday(date) === index));
  if (usedWeekdays.length === DAYS_PER_WEEK) return `FREQ=DAILY;COUNT=${dates.length}`;
  const codes = usedWeekdays.map((name) => name.slice(0, 2).toUpperCase());
  return `FREQ=WEEKLY;BYDAY=${codes.join(',')};COUNT=${dates.length}`;
}

/** Returns the study day of an alarm at `hour` on the calendar date `day`. Before 04:00, that's the previous day. */
const getAlarmStudyDay = (day: number, hour: number): StudyDay =>
  toStudyDay({ at: day * DAY_MS + hour * 3_600_000, offset: 0 });

/** The reverse of `getAlarmStudyDay`. */
const getAlarmDate = (studyDay: StudyDay, hour: number): number => studyDay - getAlarmStudyDay(0, hour);

/** A calendar replaces an event that has the same `UID` and a lower `SEQUENCE` (RFC 5545 §3.8.7.4). */
const buildIdentityLines = (name: EventName, { at, device }: Reminder): readonly string[] => [
  `UID:${escapeText(`quorum-${name}-${device}`)}`,
  `DTSTAMP:${formatUtcTime(at)}`,
  `SEQUENCE:${Math.max(0, Math.floor((at - SEQUENCE_EPOCH_MS) / 1000))}`,
];

/** Some calendars ignore `STATUS` in an imported file, so the event is also in the past, with no repeats or alarm. */
const buildCancelledLines = (name: EventName, reminder: Reminder): readonly string[] => [
  'BEGIN:VEVENT',
  ...buildIdentityLines(name, reminder),
  `DTSTART:${formatDateDigits(reminder.day - 1)}T000000`,
  'DURATION:PT1M',
  'STATUS:CANCELLED',
  `SUMMARY:${escapeText('Quorum: old reminder (cancelled)')}`,
  'TRANSP:TRANSPARENT',
  'END:VEVENT',
];

function buildEventLines({ name, firstDay, rule }: EventSeries, reminder: Reminder): readonly string[] {
  const { hour, settings, url } = reminder;
  const date = getAlarmDate(firstDay, hour);
  const minutes = getMaxDayMinutes(settings, firstDay);
  return [
    'BEGIN:VEVENT',
    ...buildIdentityLines(name, reminder),
    // With no time zone or Z suffix, this is a floating time: the same local time wherever the learner is.
    `DTSTART:${formatDateDigits(date)}T${padTwoDigits(hour)}0000`,
    `DURATION:PT${minutes}M`,
    `RRULE:${rule}`,
    `SUMMARY:${escapeText('Quorum: review')}`,
    `DESCRIPTION:${escapeText(`Up to about ${formatCount(minutes, 'minute')}.\n${url === null ? 'Open Quorum from its icon.' : `${url}\n${OPEN_FROM_ICON_HINT}`}`)}`,
    ...(url === null ? [] : [`URL:${url}`]),
    'TRANSP:TRANSPARENT',
    'BEGIN:VALARM',
    'ACTION:DISPLAY',
    `DESCRIPTION:${escapeText('Quorum: review')}`,
    'TRIGGER:PT0M',
    'END:VALARM',
    'END:VEVENT',
  ];
}

/**
 * Folds a line that's longer than 75 octets onto continuation lines, which start with a space. It never splits a
 * character (RFC 5545 §3.1).
 */
export function foldCalendarLine(line: string): string {
  const lines: string[] = [];
  let currentLine = '';
  let octets = 0;
  for (const character of line) {
    const characterOctets = encoder.encode(character).length;
    if (octets + characterOctets > MAX_LINE_OCTETS) {
      lines.push(currentLine);
      currentLine = ' ';
      octets = 1;
    }
    currentLine += character;
    octets += characterOctets;
  }
  return [...lines, currentLine].join('\r\n');
}

/** Escapes the characters that are special in an iCalendar text value (RFC 5545 §3.3.11). */
function escapeText(text: string): string {
  return text.replaceAll(/[\\;,]/g, (character) => `\\${character}`).replaceAll('\n', '\\n');
}

/** Returns `YYYYMMDDTHHMMSSZ`. */
function formatUtcTime(timeMs: number): string {
  const day = Math.floor(timeMs / DAY_MS);
  const seconds = Math.floor((timeMs - day * DAY_MS) / 1000);
  const timeParts = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
  return `${formatDateDigits(day)}T${timeParts.map(padTwoDigits).join('')}Z`;
}

/** Returns `YYYYMMDD`. */
function formatDateDigits(day: StudyDay): string {
  const { year, month, day: dayOfMonth } = toLocalDate(day);
  return `${String(year).padStart(4, '0')}${padTwoDigits(month)}${padTwoDigits(dayOfMonth)}`;
}

const padTwoDigits = (value: number): string => String(value).padStart(2, '0');
