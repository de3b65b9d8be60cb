import { ok, type Result } from '#base/result.ts';
import type { Rows } from '#progress/projections/rows.ts';
import type { Standing } from '#progress/course/standing.ts';
import type { Services } from '../services.ts';
import type { StorageError } from './progress-service.ts';
import { readStanding } from './read-standing.ts';
import { readSettings } from './settings.ts';

/** Everything that decides what a learner studies today. */
export interface StudyRows extends Standing {
  /** The offset of the learner's time zone, which says on which study day a timestamp in these rows falls. */
  readonly offset: number;
  readonly settings: Rows['settings'];
  readonly ownDeck: Rows['ownDeck'] | undefined;
  readonly cardRows: readonly Rows['card'][];
  readonly concepts: readonly Rows['concept'][];
  readonly puzzles: readonly Rows['puzzle'][];
  readonly days: readonly Rows['day'][];
  readonly practice: Rows['practice'] | undefined;
}

/** Which rows of cards are read. The day's queue is the same with both, and only `all` gives an imported card's memory. */
export type CardsRead = 'touched' | 'all';

export async function readStudyRows(
  services: Pick<Services, 'progress' | 'content' | 'clock'>,
  cards: CardsRead = 'touched',
): Promise<Result<StudyRows, StorageError>> {
  const { progress } = services;
  const [cardRows, settings, ownDeck, standing, concepts, puzzles, days, practice] = await Promise.all([
    cards === 'all' ? progress.rows('card') : progress.touchedCards(),
    readSettings(progress),
    progress.row('ownDeck', 'all'),
    readStanding(services),
    progress.rows('concept'),
    progress.rows('puzzle'),
    progress.rows('day'),
    progress.row('practice', 'all'),
  ]);
  if (!ownDeck.ok) return ownDeck;
  if (!cardRows.ok) return cardRows;
  if (!standing.ok) return standing;
  if (!concepts.ok) return concepts;
  if (!puzzles.ok) return puzzles;
  if (!days.ok) return days;
  if (!practice.ok) return practice;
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
  });
}
