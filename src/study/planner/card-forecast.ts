/** Follows the learner's cards through the forecast's reviews. */
import { groupBy } from '#base/group-by.ts';
import { settingRules } from '#study/progress/log/settings.ts';
import { isCardLearned, isCardStarted } from '#study/progress/mastery/cards-part.ts';
import { computeMastery, findPart } from '#study/progress/mastery/mastery.ts';
import { adjustRetention, computeForgettingRatio } from '#study/scheduling/forgetting-ratio.ts';
import { countCardSlots } from '#study/scheduling/review-time.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { isMainCard } from './card-sources.ts';
import { type Collection, getOwnCardRows, memoisePerCollection } from './collection.ts';
import { gatherDueCards } from './due-cards.ts';
import { type ForecastCard, answerCard, createForecastCard } from './forecast-card.ts';
import { isLimitedCard, listAvailableCards, listUnstartedOwnCards } from './new-cards.ts';
import { type Slots, countOwnCardSlots } from './time-budget.ts';

export interface CardForecast {
  /** Answers the cards that end a section, which are part of its minutes. */
  readonly finishSection: (section: string, day: StudyDay) => void;
  /** Reviews as many cards as there's time for, and returns the number of answers, including retries. */
  readonly review: (day: StudyDay, time: Slots, newCardLimit: number, known: ReadonlySet<string>) => number;
  /** Lists the key concepts whose Cards part isn't safely done. */
  readonly listUnlearnedConcepts: () => readonly string[];
}

/** A Cards part that isn't done yet has to reach this share, because a real learner's misses come in clumps. */
const SAFE_LEARNED_SHARE = 0.85;
/** These pull the forgetting ratio towards the simulated learner's, or one unlucky week would move the date by another. */
const PRIOR_MISSES = { real: 24, expected: 20 };
const CARDS_IN_SECTION = 2;
/** In its first month, a new card is answered about three times. */
const ANSWERS_PER_NEW_CARD = 3;
const DAYS_PER_MONTH = 30;

/** Without `ownCards`, every day is assumed to have as many as today, because Today doesn't read all their rows. */
export function startCardForecast(collection: Collection, ownCards: readonly ForecastCard[] | undefined): CardForecast {
  const forgetting = computeForgettingRatio([...collection.studyRows.cardRows, { misses: PRIOR_MISSES }]);
  const cards = listCourseCards(collection).map((card) => ({ ...card }));
  const followed = ownCards ?? [];
  const assumed = ownCards ? { due: 0, unstarted: 0 } : countOwnCards(collection);
  const getShare = (list: readonly CourseCard[]): number =>
    list.filter(({ isLearned }) => isLearned).length / list.length;
  const openConcepts = listOpenConcepts(collection);
  const measured = cards.filter(({ isMeasured, concept }) => isMeasured && openConcepts.includes(concept));
  const unlearned = [...groupBy(measured, ({ concept }) => concept)];
  return {
    listUnlearnedConcepts: () => unlearned.flatMap(([id, list]) => (getShare(list) < SAFE_LEARNED_SHARE ? id : [])),
    finishSection: (id, day) => {
      const asked = cards.filter(({ memory, section }) => !memory && section === id).slice(0, CARDS_IN_SECTION);
      for (const card of asked) answerCard(card, day, forgetting, collection.settings.retention);
    },
    review: (day, time, newCardLimit, known) => {
      const ready = cards.filter(({ memory, section }) => !memory && (!section || known.has(section)));
      const limited = ready.filter(({ isLimited }) => isLimited).slice(0, newCardLimit);
      const course = [...ready.filter(({ isLimited }) => !isLimited), ...limited, ...listDue(cards, day)];
      const ownNew = followed.filter(({ memory }) => !memory).slice(0, newCardLimit - limited.length);
      const own = [...listDue(followed, day), ...ownNew].slice(0, countOwnCardSlots(time, course.length));
      // Work only has slots on the course, where the scheduler ignores the forgetting ratio.
      const retention = adjustRetention(collection.settings.retention, time.workSlots > 0 ? 1 : forgetting);
      const assumedNew = Math.min(assumed.unstarted / DAYS_PER_MONTH, newCardLimit);
      let answerCount = Math.min(time.ownSlots, assumed.due + ANSWERS_PER_NEW_CARD * assumedNew);
      for (const card of [...own, ...course]) {
        if (answerCount >= time.slots) break;
        answerCount += answerCard(card, day, forgetting, retention) ? 1 : 2;
      }
      return answerCount;
    },
  };
}

/** Lists the key concepts whose Cards part isn't done yet. */
const listOpenConcepts = memoisePerCollection((collection) =>
  computeMastery(collection).flatMap((mastery) => (findPart(mastery, 'cards')?.isDone ? [] : mastery.concept.id)),
);

const listDue = (cards: readonly ForecastCard[], day: StudyDay): readonly ForecastCard[] =>
  cards.filter(({ memory, dueDay }) => memory && dueDay <= day).sort((a, b) => a.dueDay - b.dueDay);

/** The counts mustn't depend on the learner's minutes, or accepting a forecast would change it. */
const countOwnCards = memoisePerCollection((collection) => {
  const { today } = collection;
  const reviewed = getOwnCardRows(collection).filter((row) => row.reviewDay === today && row.introducedDay !== today);
  const maxSlots = countCardSlots(settingRules.minutesPerDay.most * 60_000);
  const due = reviewed.length + gatherDueCards(collection, today, maxSlots).own.length;
  return { due, unstarted: listUnstartedOwnCards(collection).length };
});

interface CourseCard extends ForecastCard {
  readonly concept: string;
  /** The section that a new card is waiting for, if any. */
  readonly section: string | undefined;
  /** Whether it counts towards its concept's mastery. */
  readonly isMeasured: boolean;
  readonly isLimited: boolean;
}

/** Lists the main cards, and any others that have joined the learner's reviews. */
const listCourseCards = memoisePerCollection((collection): readonly CourseCard[] => {
  const available = new Set(listAvailableCards(collection));
  return collection.deck.cards.flatMap((card, index) => {
    const row = collection.rows.get(card.id);
    const isNew = !isCardStarted(card, row);
    if (row?.isSuspended || (isNew && !isMainCard(card) && !available.has(card))) return [];
    return Object.assign(createForecastCard(isNew ? undefined : row, index), {
      concept: card.keyConcept,
      section: available.has(card) ? undefined : card.section,
      isMeasured: isMainCard(card) && !card.isOutsideMastery,
      isLimited: isLimitedCard(collection, card.id),
      isLearned: isCardLearned(row),
    });
  });
});
