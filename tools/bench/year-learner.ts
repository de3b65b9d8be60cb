/** The learner by whom the bench judges size, with about 8,000 events and 1,000 own cards after a year of study. */
import { createRandom } from '#base/random.ts';
import { loadContentFromDisk } from '#build/content-from-disk.ts';
import type { DeckCard } from '#content/compiled.ts';
import { ownCardId } from '#content/own-cards/own-card-id.ts';
import { getMajorRevision } from '#content/revision.ts';
import type { EventBody, LogEvent } from '#study/progress/log/event.ts';
import { stampEvents } from '#study/progress/log/log-end.ts';
import { buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { serialiseBackup } from '#device/storage/backup-text.ts';
import type { BenchContext } from './bench-run.ts';
import { createReturningLearnerBackup } from './returning-learner.ts';

export const OWN_CARD_COUNT = 1000;
/** This share of the own cards has been graded once, because Today reads the schedule of every started card. */
const STARTED_SHARE = 0.05;
const REVIEWS_PER_DAY = 22;

/** Resolves with the learner's backup. */
export async function createYearLearnerBackup({ root, effort: { scale } }: BenchContext): Promise<string> {
  const { cards } = await loadContentFromDisk(root).visit().content.deck();
  return withOwnCards(
    withReviews(await createReturningLearnerBackup(root), Math.ceil(365 * scale), cards),
    OWN_CARD_COUNT * scale,
  );
}

/** Adds reviews that go round the deck. The cards of the last day were forgotten, so they are due. */
function withReviews(backup: string, days: number, cards: readonly DeckCard[]): string {
  const random = createRandom(days);
  const gradesOf = (day: number) =>
    Array.from({ length: REVIEWS_PER_DAY }, (_, index) => {
      const card = cards[(day * REVIEWS_PER_DAY + index) % cards.length] as DeckCard;
      return graded(card.id, getMajorRevision(card), day === days - 1 || random() < 0.1 ? 'again' : 'good');
    });
  return withDays(
    backup,
    'tablet',
    Array.from({ length: days }, (_, day) => gradesOf(day)),
  );
}

/** Adds an import of `count` cards, each of about 200 characters, to a backup. */
function withOwnCards(backup: string, count: number): string {
  const random = createRandom(count);
  const words = (length: number) => Array.from({ length }, () => Math.floor(36 ** 5 * random()).toString(36)).join(' ');
  const edits = Array.from({ length: count }, (_, index) => ({
    key: index.toString(36).padStart(11, 'k'),
    texts: {
      prompt: `Question ${index}: ${words(12)}?`,
      answer: words(20),
      tags: `topic${index % 50}`,
      import: 'deck.csv',
    },
  }));
  const grades = edits.slice(0, count * STARTED_SHARE).map(({ key }) => graded(ownCardId(key, 'front'), 1, 'easy'));
  return withDays(backup, 'laptop', [[...buildTextsWrittenEvents('ownCard', edits, 'import'), ...grades]]);
}

const graded = (card: string, major: number, grade: Grade): EventBody => ({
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

/** Adds what another device has done on some days, of which the last was the day before yesterday. */
function withDays(backup: string, device: string, days: readonly (readonly EventBody[])[]): string {
  let end = { device, nextSeq: 1, nextTick: 0 };
  const added = days.flatMap((bodies, day) => {
    const written = stampEvents(
      end,
      [],
      bodies,
      { at: Date.now() - (days.length + 1 - day) * DAY_MS, offset: 0 },
      'bench',
    );
    end = written.end;
    return written.events;
  });
  return serialiseBackup([...parseBackupEvents(backup), ...added], device, Date.now());
}

export function parseBackupEvents(backup: string): readonly LogEvent[] {
  const [, ...lines] = backup.trimEnd().split('\n');
  return lines.map((line) => JSON.parse(line) as LogEvent);
}
