/** Reads only the newest cards of a very long list, so that it can be shown before all texts and schedules are read. */
import { getOwnCardKey } from '#content/own-cards/own-card-id.ts';
import { buildCollection, listOwnCardIds } from '#study/planner/collection.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import type { Services } from '#device/services/services.ts';
import { readSettings } from '#device/services/study/read-settings.ts';
import { emptyStanding } from '#study/progress/course/standing.ts';
import { type CardList, listOwnCards } from './card-list.ts';

/** Its `collection` knows only the rows of these cards. */
export interface FirstCardPage extends Pick<CardList, 'own' | 'collection'> {
  /** How many own cards there are in all. */
  readonly count: number;
}

/** A shorter list is read whole before anybody could notice. */
const LONG_LIST = 1000;
const FIRST_CARDS = 20;

/** Resolves with `null` if the list is short or cannot be read. Reading the whole list will then say why. */
export async function readFirstCardPage(
  services: Pick<Services, 'content' | 'progress' | 'clock'>,
): Promise<FirstCardPage | null> {
  const { content, progress, clock } = services;
  const [deck, ownDeck] = await Promise.all([content.deck(), progress.row('ownDeck', 'all')]);
  const { groups = [], deleted = [] } = (ownDeck.ok && ownDeck.value) || {};
  const count = listOwnCardIds({ groups, deleted }).length;
  if (count < LONG_LIST) return null;
  // The newest cards are the last ones that were written by hand, or the first ones of the latest imports.
  const written = listOwnCardIds({ groups: groups.slice(0, 1), deleted }).slice(-FIRST_CARDS);
  const ids = [...written, ...listOwnCardIds({ groups: groups.slice(1), deleted }).slice(0, FIRST_CARDS)];
  const [settings, writings, rows] = await Promise.all([
    readSettings(progress),
    Promise.all(Array.from(new Set(ids.map(getOwnCardKey)), (key) => progress.row('ownCard', key))),
    Promise.all(ids.map((id) => progress.row('card', id))),
  ]);
  const none = { ...emptyStanding, concepts: [], puzzles: [], days: [], practice: undefined, offset: 0 };
  const collection = buildCollection(
    deck,
    {
      ...none,
      settings,
      ownDeck: { groups: [{ version: '', cards: ids }], deleted: [] },
      cardRows: rows.flatMap((row) => (row.ok && row.value) || []),
    },
    toStudyDay(clock.now()),
  );
  const texts = writings.flatMap((row) => (row.ok && row.value) || []);
  const own = (await listOwnCards(texts, collection, new Map())).filter(({ card }) => ids.includes(card.id));
  return { own: own.slice(0, FIRST_CARDS), collection, count };
}
