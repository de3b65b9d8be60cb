/**
 * The learner that the benchmarks use to test at scale, with about 8,000 events and 1,000 own cards after a year of
 * study.
 */
import { createRandom } from '#base/random.ts';
import { loadContentFromDisk } from '#build/content/content-from-disk.ts';
import type { DeckCard } from '#content/compiled.ts';
import { ownCardId } from '#content/own-cards/own-card-id.ts';
import { getMajorRevision } from '#content/revision.ts';
import type { EventBody, LogEvent } from '#study/progress/log/event.ts';
import { stampEvents } from '#study/progress/log/log-end.ts';
import { buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { serialiseBackup } from '#device/storage/backup/backup-text.ts';
import { createReturningLearnerBackup } from './returning-learner.ts';

const OWN_CARD_COUNT = 1000;
/**
 * The fraction of own cards that have been graded once. It matters because Today reads the schedule of every started
 * card.
 */
const STARTED_FRACTION = 0.05;
const REVIEWS_PER_DAY = 22;

/** Resolves with the learner's backup: the returning learner's log, plus a year of reviews and the imported cards. */
export async function createYearLearnerBackup(root: string, years: number): Promise<string> {
  const { cards } = await loadContentFromDisk(root).visit().content.deck();
  return withOwnCards(
    withReviews(await createReturningLearnerBackup(root), Math.ceil(365 * years), cards),
    OWN_CARD_COUNT * years,
  );
}

/** Adds reviews that cycle through the deck. The last day's cards were forgotten, so they're due. */
function withReviews(backup: string, dayCount: number, cards: readonly DeckCard[]): string {
  const random = createRandom(dayCount);
  const buildGradesForDay = (day: number) =>
    Array.from({ length: REVIEWS_PER_DAY }, (_, index) => {
      const card = cards[(day * REVIEWS_PER_DAY + index) % cards.length] as DeckCard;
      return buildGradeBody(card.id, getMajorRevision(card), day === dayCount - 1 || random() < 0.1 ? 'again' : 'good');
    });
  return withDeviceEvents(
    backup,
    'tablet',
    Array.from({ length: dayCount }, (_, day) => buildGradesForDay(day)),
  );
}

/**
 * Adds an import of `count` cards to a backup, and grades `STARTED_FRACTION` of them. Each card has about 200
 * characters.
 */
function withOwnCards(backup: string, count: number): string {
  const random = createRandom(count);
  const generateWords = (length: number) =>
    Array.from({ length }, () => Math.floor(36 ** 5 * random()).toString(36)).join(' ');
  const edits = Array.from({ length: count }, (_, index) => ({
    key: `k${index.toString(36).padStart(10, '0')}`,
    texts: {
      prompt: `Question ${index}: ${generateWords(12)}?`,
      answer: generateWords(20),
      tags: `topic${index % 50}`,
      import: 'deck.csv',
    },
  }));
  const grades = edits
    .slice(0, count * STARTED_FRACTION)
    .map(({ key }) => buildGradeBody(ownCardId(key, 'front'), 1, 'easy'));
  return withDeviceEvents(backup, 'laptop', [[...buildTextsWrittenEvents('ownCard', edits, 'import'), ...grades]]);
}

const buildGradeBody = (card: string, major: number, grade: Grade): EventBody => ({
  kind: 'cardGraded',
  card,
  major,
  during: 'review',
  elapsedMs: 5000,
  grade,
  dueDay: 0,
  memoryBefore: 'computed again',
  retention: 0.9,
});

/**
 * Adds another device's events to a backup, with one list of event bodies per day. The last day is the day before
 * yesterday.
 */
function withDeviceEvents(backup: string, device: string, bodiesByDay: readonly (readonly EventBody[])[]): string {
  let logEnd = { device, nextSeq: 1, nextTick: 0 };
  const newEvents = bodiesByDay.flatMap((bodies, day) => {
    const result = stampEvents(
      logEnd,
      [],
      bodies,
      { at: Date.now() - (bodiesByDay.length + 1 - day) * DAY_MS, offset: 0 },
      'bench',
    );
    logEnd = result.end;
    return result.events;
  });
  return serialiseBackup([...parseBackupEvents(backup), ...newEvents], device, Date.now());
}

export function parseBackupEvents(backup: string): readonly LogEvent[] {
  // The first line is the backup's header.
  const [, ...lines] = backup.trimEnd().split('\n');
  return lines.map((line) => JSON.parse(line) as LogEvent);
}
