/**
 * Writes a calendar file (RFC 5545) with an alarm on each day of reviews. It reads no clock, so the caller passes every
 * time that it needs.
 */
import { formatCount } from '#base/plural.ts';
import type { Settings } from '#study/progress/log/settings.ts';
import { getNextReviewDay, getReviewMinutes } from '#study/planner/rhythm.ts';
import { DAY_MS, toLocalDate, toStudyDay, type StudyDay } from '#study/scheduling/study-day.ts';

const LONGEST_LINE_OCTETS = 75;
/** A file's revision is the number of seconds since then, so that a later file replaces an earlier one in a calendar. */
const FIRST_REVISION_AT = Date.UTC(2025, 0, 1);
const ICON =
  'If you have installed Quorum, open it from its icon, because a link may open a browser without your progress.';
const encoder = new TextEncoder();

export interface Reminder {
  /** Today's date in the calendar. */
  readonly day: StudyDay;
  /** From 0 to 23, in the time zone that the calendar uses on that day. */
  readonly hour: number;
  readonly settings: Pick<Settings, 'reviewOn' | 'readyBy' | 'reviewMinutesPerDay'>;
  /** When the file was made, in milliseconds UTC. */
  readonly at: number;
  /**
   * The id of the device, which becomes the id of the event. A second file from the same device therefore changes the
   * reminder instead of adding another one.
   */
  readonly device: string;
  /** The full address of the review screen, or `null` if a link would open a browser that does not have the progress. */
  readonly url: string | null;
}

export function buildReminderCalendar(reminder: Reminder): string {
  const lines = [
    'BEGIN:VCALENDAR',
    'VERSION:2.0',
    'PRODID:-//Quorum//Review reminder//EN',
    'CALSCALE:GREGORIAN',
    ...seriesOf(reminder).flatMap((series) => eventLines(series, reminder)),
    'END:VCALENDAR',
  ];
  return lines.map((line) => `${foldCalendarLine(line)}\r\n`).join('');
}

/** One event that repeats. */
interface Series {
  readonly name: string;
  /** The study day of its first alarm. */
  readonly first: StudyDay;
  readonly rule: string;
}

/** A deadline needs every day, so a weekly reminder begins after it, and a second event covers the days until then. */
function seriesOf({ day, hour, settings }: Reminder): readonly Series[] {
  const first = studyDayAt(day, hour);
  if (settings.reviewOn === 'everyDay') return [{ name: 'review', first, rule: 'FREQ=DAILY' }];
  const dailyDays = Math.max(0, settings.readyBy + 1 - first);
  const weekly = { name: 'review', first: getNextReviewDay(settings, first + dailyDays), rule: 'FREQ=WEEKLY' };
  return dailyDays === 0 ? [weekly] : [weekly, { name: 'deadline', first, rule: `FREQ=DAILY;COUNT=${dailyDays}` }];
}

/** An alarm in the small hours belongs to the study day before its date. */
const studyDayAt = (day: number, hour: number): StudyDay =>
  toStudyDay({ at: day * DAY_MS + hour * 3_600_000, offset: 0 });

function eventLines({ name, first, rule }: Series, { day, hour, settings, at, device, url }: Reminder): string[] {
  const date = first + day - studyDayAt(day, hour);
  const minutes = getReviewMinutes(settings, first);
  return [
    'BEGIN:VEVENT',
    `UID:${textValue(`quorum-${name}-${device}`)}`,
    `DTSTAMP:${utcTime(at)}`,
    `SEQUENCE:${Math.max(0, Math.floor((at - FIRST_REVISION_AT) / 1000))}`,
    // Without a time zone or a Z, the reminder comes at the same local time wherever the learner is.
    `DTSTART:${dateDigits(date)}T${twoDigits(hour)}0000`,
    `DURATION:PT${minutes}M`,
    `RRULE:${rule}`,
    `SUMMARY:${textValue('Quorum: review')}`,
    `DESCRIPTION:${textValue(`Your cards, ${formatCount(minutes, 'minute')} at most.\n${url === null ? 'Open Quorum from its icon.' : `${url}\n${ICON}`}`)}`,
    ...(url === null ? [] : [`URL:${url}`]),
    'TRANSP:TRANSPARENT',
    'BEGIN:VALARM',
    'ACTION:DISPLAY',
    `DESCRIPTION:${textValue('Quorum: review')}`,
    'TRIGGER:PT0M',
    'END:VALARM',
    'END:VEVENT',
  ];
}

/**
 * Continues a line that is longer than 75 octets on the next line, after a space. It never splits a character (RFC 5545
 * §3.1).
 */
export function foldCalendarLine(line: string): string {
  const parts: string[] = [];
  let part = '';
  let octets = 0;
  for (const character of line) {
    const size = encoder.encode(character).length;
    if (octets + size > LONGEST_LINE_OCTETS) {
      parts.push(part);
      part = ' ';
      octets = 1;
    }
    part += character;
    octets += size;
  }
  return [...parts, part].join('\r\n');
}

/** Escapes the characters that have a meaning in a calendar file (RFC 5545 §3.3.11). */
function textValue(text: string): string {
  return text.replaceAll(/[\\;,]/g, (character) => `\\${character}`).replaceAll('\n', '\\n');
}

function utcTime(at: number): string {
  const day = Math.floor(at / DAY_MS);
  const seconds = Math.floor((at - day * DAY_MS) / 1000);
  const time = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
  return `${dateDigits(day)}T${time.map(twoDigits).join('')}Z`;
}

function dateDigits(day: StudyDay): string {
  const { year, month, day: dayOfMonth } = toLocalDate(day);
  return `${String(year).padStart(4, '0')}${twoDigits(month)}${twoDigits(dayOfMonth)}`;
}

const twoDigits = (value: number): string => String(value).padStart(2, '0');
