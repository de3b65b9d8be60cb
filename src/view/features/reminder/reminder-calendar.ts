/**
 * Builds an iCalendar file (RFC 5545) with an alarm on each review day. It doesn't read the clock, so the caller passes
 * in all dates and times.
 */
import { formatCount } from '#base/plural.ts';
import type { Settings } from '#study/progress/log/settings.ts';
import { getNextReviewDay, getReviewMinutes } from '#study/planner/rhythm.ts';
import { DAY_MS, toLocalDate, toStudyDay, type StudyDay } from '#study/scheduling/study-day.ts';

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
  readonly settings: Pick<Settings, 'reviewOn' | 'readyBy' | 'reviewMinutesPerDay'>;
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
    ...buildSeries(reminder).flatMap((series) => buildEventLines(series, reminder)),
    'END:VCALENDAR',
  ];
  return lines.map((line) => `${foldCalendarLine(line)}\r\n`).join('');
}

/** A recurring calendar event. */
interface EventSeries {
  readonly name: string;
  /** The study day of its first alarm. */
  readonly firstDay: StudyDay;
  /** The event's `RRULE` value. */
  readonly rule: string;
}

/**
 * Returns the events to create, which is normally just one. The exception is a weekly reviewer with a deadline
 * (`readyBy`), who reviews every day until then. They get a daily event up to the deadline, and a weekly one after it.
 */
function buildSeries({ day, hour, settings }: Reminder): readonly EventSeries[] {
  const firstDay = getAlarmStudyDay(day, hour);
  if (settings.reviewOn === 'everyDay') return [{ name: 'review', firstDay, rule: 'FREQ=DAILY' }];
  // `readyBy` is 0 if there's no deadline, so this is 0 too.
  const daysUntilDeadline = Math.max(0, settings.readyBy + 1 - firstDay);
  const weeklySeries = {
    name: 'review',
    firstDay: getNextReviewDay(settings, firstDay + daysUntilDeadline),
    rule: 'FREQ=WEEKLY',
  };
  return daysUntilDeadline === 0
    ? [weeklySeries]
    : [weeklySeries, { name: 'deadline', firstDay, rule: `FREQ=DAILY;COUNT=${daysUntilDeadline}` }];
}

/** Returns the study day of an alarm at `hour` on the calendar date `day`. Before 04:00, that's the previous day. */
const getAlarmStudyDay = (day: number, hour: number): StudyDay =>
  toStudyDay({ at: day * DAY_MS + hour * 3_600_000, offset: 0 });

function buildEventLines(
  { name, firstDay, rule }: EventSeries,
  { day, hour, settings, at, device, url }: Reminder,
): string[] {
  // Convert the first alarm's study day back to a calendar date.
  const date = firstDay + day - getAlarmStudyDay(day, hour);
  const minutes = getReviewMinutes(settings, firstDay);
  return [
    'BEGIN:VEVENT',
    `UID:${escapeText(`quorum-${name}-${device}`)}`,
    `DTSTAMP:${formatUtcTime(at)}`,
    `SEQUENCE:${Math.max(0, Math.floor((at - SEQUENCE_EPOCH_MS) / 1000))}`,
    // With no time zone or Z suffix, this is a floating time: the same local time wherever the learner is.
    `DTSTART:${formatDateDigits(date)}T${padTwoDigits(hour)}0000`,
    `DURATION:PT${minutes}M`,
    `RRULE:${rule}`,
    `SUMMARY:${escapeText('Quorum: review')}`,
    `DESCRIPTION:${escapeText(`Your cards, ${formatCount(minutes, 'minute')} at most.\n${url === null ? 'Open Quorum from its icon.' : `${url}\n${OPEN_FROM_ICON_HINT}`}`)}`,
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
