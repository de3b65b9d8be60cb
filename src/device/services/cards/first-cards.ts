/**
 * Reads just the newest cards of a very long list, so that they can be shown before all the texts and schedules load.
 */
import { getOwnCardKey } from '#content/own-cards/own-card-id.ts';
import { buildCollection, listOwnCardIds } from '#study/planner/collection.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import type { Services } from '#device/services/services.ts';
import { readSettings } from '#device/services/study/read-settings.ts';
import { emptyQuizHistory } from '#study/progress/course/quiz-history.ts';
import { emptyStanding } from '#study/progress/course/standing.ts';
import type { CardList } from '#study/cards/card-list.ts';
import { listOwnCards } from './read-card-list.ts';

/** `collection` only contains the rows for the newest cards. */
export interface FirstCardPage extends Pick<CardList, 'own' | 'collection'> {
  /** The total number of own cards. */
  readonly count: number;
}

/** A shorter list loads in full too quickly for anyone to notice. */
const MIN_LONG_LIST_CARDS = 1000;
const FIRST_PAGE_SIZE = 20;

/** Resolves with `null` if the list is short or can't be read. Reading the full list will then report any error. */
export async function readFirstCardPage(
  services: Pick<Services, 'content' | 'progress' | 'clock'>,
): Promise<FirstCardPage | null> {
  const { content, progress, clock } = services;
  const [deck, ownDeck] = await Promise.all([content.deck(), progress.row('ownDeck', 'all')]);
  const { groups = [], deleted = [] } = (ownDeck.ok && ownDeck.value) || {};
  const count = listOwnCardIds({ groups, deleted }).length;
  if (count < MIN_LONG_LIST_CARDS) return null;
  // The newest cards are either the last ones added by hand (the first group), or the first ones in the latest imports.
  const manuallyAddedIds = listOwnCardIds({ groups: groups.slice(0, 1), deleted }).slice(-FIRST_PAGE_SIZE);
  const ids = [...manuallyAddedIds, ...listOwnCardIds({ groups: groups.slice(1), deleted }).slice(0, FIRST_PAGE_SIZE)];
  const [settings, writingResults, rowResults] = await Promise.all([
    readSettings(progress),
    Promise.all(Array.from(new Set(ids.map(getOwnCardKey)), (key) => progress.row('ownCard', key))),
    Promise.all(ids.map((id) => progress.row('card', id))),
  ]);
  // Build a minimal collection, with only these cards and the settings.
  const emptyRows = { ...emptyStanding, concepts: [], puzzles: [], days: [], practice: undefined, offset: 0 };
  const collection = buildCollection(
    deck,
    {
      ...emptyRows,
      quizHistory: emptyQuizHistory,
      settings,
      ownDeck: { groups: [{ version: '', cards: ids }], deleted: [] },
      cardRows: rowResults.flatMap((row) => (row.ok && row.value) || []),
    },
    toStudyDay(clock.now()),
  );
  const writings = writingResults.flatMap((row) => (row.ok && row.value) || []);
  const ownCards = (await listOwnCards(writings, collection, new Map())).filter(({ card }) => ids.includes(card.id));
  return { own: ownCards.slice(0, FIRST_PAGE_SIZE), collection, count };
}
