import { ok, type Result } from '#base/result.ts';
import { type Collection, type StudyRows, buildCollection } from '#study/planner/collection.ts';
import { emptyQuizHistory } from '#study/progress/course/quiz-history.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import type { Services } from '#device/services/services.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { readStanding } from './read-standing.ts';
import { readSettings } from './read-settings.ts';

/**
 * Which card rows to read. `touched` skips cards that only imports have changed, so only `all` includes those cards'
 * memory state. The daily review is the same either way.
 */
type CardRowScope = 'touched' | 'all';

/** Reads the course's cards and the learner's rows, and combines them for planning today's review. */
export async function readCollection(
  services: Pick<Services, 'progress' | 'content' | 'clock'>,
  cardScope?: CardRowScope,
): Promise<Result<Collection, StorageError>> {
  const [deck, rows] = await Promise.all([services.content.deck(), readStudyRows(services, cardScope)]);
  return rows.ok ? ok(buildCollection(deck, rows.value, toStudyDay(services.clock.now()))) : rows;
}

/** Reads all the rows that the planner needs. By default, it only reads the `touched` card rows. */
export async function readStudyRows(
  services: Pick<Services, 'progress' | 'content' | 'clock'>,
  cardScope: CardRowScope = 'touched',
): Promise<Result<StudyRows, StorageError>> {
  const { progress } = services;
  const [cardRows, settings, ownDeck, standing, concepts, puzzles, days, practice, quizHistory] = await Promise.all([
    cardScope === 'all' ? progress.rows('card') : progress.touchedCards(),
    readSettings(progress),
    progress.row('ownDeck', 'all'),
    readStanding(services),
    progress.rows('concept'),
    progress.rows('puzzle'),
    progress.rows('day'),
    progress.row('practice', 'all'),
    progress.row('quizHistory', 'all'),
  ]);
  if (!ownDeck.ok) return ownDeck;
  if (!cardRows.ok) return cardRows;
  if (!standing.ok) return standing;
  if (!concepts.ok) return concepts;
  if (!puzzles.ok) return puzzles;
  if (!days.ok) return days;
  if (!practice.ok) return practice;
  if (!quizHistory.ok) return quizHistory;
  return ok({
    ...standing.value,
    offset: services.clock.now().offset,
    settings,
    ownDeck: ownDeck.value,
    cardRows: cardRows.value,
    concepts: concepts.value,
    puzzles: puzzles.value,
    days: days.value,
    practice: practice.value,
    quizHistory: quizHistory.value ?? emptyQuizHistory,
  });
}
