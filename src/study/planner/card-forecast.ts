/** A rough stand-in for the scheduler, which follows the course's main cards through the forecast's reviews. */
import { groupBy } from '#base/group-by.ts';
import { REMEMBERED_SHARE, getCardRecall } from '#study/progress/mastery/cards-part.ts';
import { computeForgettingRatio } from '#study/scheduling/forgetting-ratio.ts';
import { SECONDS_PER_CARD } from '#study/scheduling/review-time.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { isMainCard } from './card-sources.ts';
import type { Collection } from './collection.ts';
import { isLimitedCard } from './new-cards.ts';

export interface CardForecast {
  /** The time for a card, including its retries. */
  readonly minutesPerCard: number;
  /** Reviews as many cards as there are slots for, and returns their number. */
  readonly review: (day: StudyDay, slots: number, knownSections: ReadonlySet<string>) => number;
  /** Lists the key concepts whose Cards part isn't safely done. */
  readonly listUnlearnedConcepts: () => readonly string[];
}

// These are fitted to the simulated learner, with the default desired retention.
const FIRST_INTERVAL_DAYS = 4;
const INTERVAL_GROWTH = 4;
const USUAL_MISS_RATE = 0.15;
const RETRIES_PER_MISS = 1;
/** A Cards part that isn't done yet has to reach this share, because a real learner's misses come in clumps. */
const SAFE_REMEMBERED_SHARE = 0.85;

export function startCardForecast(collection: Collection, newCardLimit: number): CardForecast {
  const cards = listCards(collection);
  const missRate = USUAL_MISS_RATE * Math.max(1, computeForgettingRatio(collection.studyRows.cardRows));
  const concepts = Array.from(
    groupBy(
      cards.filter(({ isMeasured }) => isMeasured),
      ({ concept }) => concept,
    ),
    ([id, conceptCards]) => {
      const getShare = (): number => conceptCards.filter((card) => card.isRemembered).length / conceptCards.length;
      const doneShare = REMEMBERED_SHARE.count / REMEMBERED_SHARE.outOf;
      return { id, getShare, neededShare: getShare() >= doneShare ? doneShare : SAFE_REMEMBERED_SHARE };
    },
  );
  let answerCount = 0;
  return {
    minutesPerCard: ((1 + RETRIES_PER_MISS * missRate) * SECONDS_PER_CARD) / 60,
    listUnlearnedConcepts: () =>
      concepts.flatMap(({ id, getShare, neededShare }) => (getShare() < neededShare ? id : [])),
    review: (day, slots, knownSections) => {
      const newCards = cards.filter(({ isNew, section }) => isNew && knownSections.has(section));
      const freeCards = newCards.filter(({ isLimited }) => !isLimited);
      const limitedCards = newCards.filter(({ isLimited }) => isLimited).slice(0, newCardLimit);
      const due = cards.filter(({ isNew, dueDay }) => !isNew && dueDay <= day).sort((a, b) => a.dueDay - b.dueDay);
      const reviewed = [...freeCards, ...limitedCards, ...due].slice(0, slots);
      for (const card of reviewed) {
        // The misses are evenly spaced instead of random, so that the forecast is steady.
        const isMissed = Math.floor(++answerCount * missRate) > Math.floor((answerCount - 1) * missRate);
        card.isRemembered = !card.isNew && !isMissed;
        card.isNew = false;
        card.dueDay = day + (isMissed ? 1 : card.intervalDays);
        card.intervalDays = isMissed ? FIRST_INTERVAL_DAYS : card.intervalDays * INTERVAL_GROWTH;
      }
      return reviewed.length;
    },
  };
}

interface ForecastCard {
  readonly concept: string;
  readonly section: string;
  /** Whether it counts towards its concept's mastery. */
  readonly isMeasured: boolean;
  readonly isLimited: boolean;
  isNew: boolean;
  isRemembered: boolean;
  dueDay: StudyDay;
  /** The interval after the card's next recall. */
  intervalDays: number;
}

function listCards(collection: Collection): readonly ForecastCard[] {
  return collection.deck.cards.filter(isMainCard).flatMap((card) => {
    const row = collection.rows.get(card.id);
    if (row?.isSuspended) return [];
    const recall = getCardRecall(card, row, collection.today);
    const stability = recall === 'new' ? undefined : row?.memory?.stability;
    return {
      concept: card.keyConcept,
      section: card.section ?? '',
      isMeasured: !card.isOutsideMastery,
      isLimited: isLimitedCard(collection, card.id),
      isNew: recall === 'new',
      isRemembered: recall === 'remembered',
      dueDay: row?.dueDay ?? 0,
      intervalDays: stability === undefined ? FIRST_INTERVAL_DAYS : Math.max(1, stability) * INTERVAL_GROWTH,
    };
  });
}
