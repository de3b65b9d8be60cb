import { isOwnCardId } from '#content/own-cards/own-card-id.ts';
import { majorOf } from '#content/revision.ts';
import { askedOn } from '#study/scheduling/next-day.ts';
import type { Collection } from './collection.ts';
import { cardsToStart, countPlannedCards, introducedToday, ownCardsToStart } from './new-cards.ts';
import type { StudyPlan } from './outlook.ts';
import { reviewOf } from './review.ts';

/** Where the learner stands, for playing the coming days through. The collection must have the rows of all cards. */
export function studyPlanOf(collection: Collection): StudyPlan {
  const { rows, settings, today } = collection;
  const { leftMs, forgetting } = reviewOf(collection);
  const cards = [...collection.deck.cards, ...collection.ownCards.map((id) => ({ id, rev: undefined }))].flatMap(
    (card) => {
      const row = rows.get(card.id);
      if (!row?.memory || row.isSuspended || row.major < majorOf(card)) return [];
      return {
        memory: row.memory,
        lastDay: row.lastDay ?? today,
        dueDay: askedOn(row, today) ?? today,
        isOwn: isOwnCardId(card.id),
      };
    },
  );
  const toLearn = countPlannedCards(collection);
  const unplanned = cardsToStart(collection).length - toLearn;
  const unseen = { toLearn, unplanned, ownToLearn: ownCardsToStart(collection).length };
  const { readyBy, readyByWeekdays, retention, reviewOn, newCardsPerDay, reviewMinutesPerDay } = settings;
  const pace = { readyBy, readyByWeekdays, retention, reviewOn, newCardsPerDay, reviewMinutesPerDay };
  return { ...pace, ...unseen, cards, today, introducedToday: introducedToday(collection).planned, leftMs, forgetting };
}
