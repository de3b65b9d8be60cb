import { isOwnCardId } from '#content/own-cards/own-card-id.ts';
import { askedOn } from '#scheduling/next-day.ts';
import { deadlinePace } from '#progress/planning/deadline-pace.ts';
import type { StudyPlan } from '#progress/planning/outlook.ts';
import { isStarted } from '#services/cards/card-status.ts';
import type { TodaysQueue } from './todays-queue.ts';

/** Where the learner stands, for playing the coming days through. The queue must have read the rows of all cards. */
export function planOf(queue: TodaysQueue): StudyPlan {
  const { rows, settings, today, toLearn, introducedToday, leftMs, forgetting } = queue;
  const cards = [...queue.deck.cards, ...queue.ownCards.map((id) => ({ id, rev: undefined }))].flatMap((card) => {
    const row = rows.get(card.id);
    if (!row || !isStarted(card, row)) return [];
    return {
      memory: row.memory,
      lastDay: row.lastDay ?? today,
      dueDay: askedOn(row, today) ?? today,
      isOwn: isOwnCardId(card.id),
    };
  });
  const unseen = { toLearn, unplanned: queue.toStart.length - toLearn, ownToLearn: queue.ownToStart().length };
  const { retention, reviewOn, newCardsPerDay, reviewMinutesPerDay } = settings;
  const deadline = deadlinePace(queue.studyRows.settings, queue.studyRows.days, today);
  const pace = { ...deadline, retention, reviewOn, newCardsPerDay, reviewMinutesPerDay };
  return { ...pace, ...unseen, cards, today, introducedToday, leftMs, forgetting };
}
