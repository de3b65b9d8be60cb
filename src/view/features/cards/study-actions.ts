/** Chooses the labels and links of the study buttons for a deck, a concept or a filtered list of cards. */
import { formatCount, pluralise } from '#base/plural.ts';
import type { ModuleSummary } from '#content/compiled.ts';
import type { Concept } from '#content/reference/concept.ts';
import { formatReviewSize, STUDY_MORE_LINK, describeTask } from '#view/features/day/task-labels.ts';
import { type Review, buildStudyMoreReview } from '#study/planner/review.ts';
import { type CardFilter, filterCards } from '#study/cards/card-filter.ts';
import { serialiseCardFilter } from '#device/services/cards/card-filter-url.ts';
import type { CardList, ListedCard } from '#study/cards/card-list.ts';
import { findOpenReviewTask } from '#study/planner/day-plan.ts';
import { isReviewExpected } from '#study/planner/return-days.ts';
import { planReviewForFilter } from '#device/services/cards/read-filtered-review.ts';

export interface StudyAction {
  /**
   * - `review`: cards in today's review. Only this kind is part of today's plan.
   * - `more`: extra cards, whose grades also affect their schedules.
   * - `section`: a section to read.
   * - `cram`: practice that doesn't affect any schedule.
   */
  readonly kind: 'review' | 'more' | 'section' | 'cram';
  readonly label: string;
  readonly path: string;
  /** The IDs of the cards that it asks, if the label counts them. */
  readonly cards?: readonly string[];
}

/**
 * Returns an action that reviews the matching cards in today's review or, if there are none, offers them as extra
 * study. Returns `undefined` if there's nothing to study. Pass `matches` if the cards have already been filtered.
 */
export function getReviewAction(
  list: CardList,
  filter: CardFilter,
  matches?: readonly ListedCard[],
): StudyAction | undefined {
  const query = serialiseCardFilter(filter);
  if (query !== '') {
    const plan = planReviewForFilter(list, filter, matches);
    return createReviewAction(plan.filter.isPartOfTodaysReview ? 'review' : 'more', plan.entries, `/review/${query}`);
  }
  // An empty filter matches every card, so offer the day's own review or "Study more".
  const review = findOpenReviewTask(list.collection);
  if (review?.cards) {
    const { path } = describeTask(review, list.collection.studyRows);
    return { kind: 'review', label: `Review ${formatReviewSize(review)}`, path };
  }
  return createReviewAction('more', buildStudyMoreReview(list.collection).entries, STUDY_MORE_LINK.path);
}

/** On a day off, no button urges the learner to do the day's review, unless it has their own cards. */
export const getActionVariant = ({ kind }: StudyAction, { collection }: CardList): 'go' | 'plain' =>
  kind === 'review' && !isReviewExpected(collection) ? 'plain' : 'go';

function createReviewAction(
  kind: 'review' | 'more',
  entries: Review['entries'],
  path: string,
): StudyAction | undefined {
  const count = entries.length;
  const label = `${kind === 'review' ? `Review ${count}` : `Study ${count} more`} ${pluralise(count, 'card')}`;
  return count > 0 ? { kind, label, path, cards: entries.map(({ card }) => card) } : undefined;
}

/** Returns an action that crams the matching cards, or `undefined` if none match or all of them are suspended. */
export function getCramAction(
  list: CardList,
  filter: CardFilter,
  matches: readonly ListedCard[],
): StudyAction | undefined {
  const activeCount = matches.filter(({ card }) => !list.collection.rows.get(card.id)?.isSuspended).length;
  const path = `/cards/cram/${serialiseCardFilter(filter)}`;
  return activeCount > 0 ? { kind: 'cram', label: `Cram ${formatCount(activeCount, 'card')}`, path } : undefined;
}

/**
 * Returns the main action for a key concept: review its cards, or else read a section that teaches them, or else cram
 * them. `filter` selects the concept's cards.
 */
export function getConceptAction(
  concept: Pick<Concept, 'module'>,
  list: CardList,
  filter: CardFilter,
): StudyAction | undefined {
  const matches = filterCards(list, filter);
  return (
    getReviewAction(list, filter, matches) ??
    getSectionAction(concept, list, matches) ??
    getCramAction(list, filter, matches)
  );
}

/**
 * Returns an action to read an unread section that teaches some of the concept's cards (`matches`), if there is one.
 */
function getSectionAction(
  concept: Pick<Concept, 'module'>,
  { collection: { studyRows, cards: courseCards } }: CardList,
  matches: readonly ListedCard[],
): StudyAction | undefined {
  const { modules, known: knownSectionIds } = studyRows;
  // Search the concept's own module first, because another module may lay the groundwork without ever naming it.
  const isConceptModule = ({ id }: ModuleSummary): boolean => id === concept.module;
  const orderedModules = [...modules.filter(isConceptModule), ...modules.filter((module) => !isConceptModule(module))];
  const unreadSections = orderedModules.flatMap(({ id: module, sections }) =>
    sections.filter(({ id }) => !knownSectionIds.has(id)).map((section) => ({ ...section, module })),
  );
  const countCardsIn = (sectionId: string): number =>
    matches.filter(({ card }) => courseCards.get(card.id)?.section === sectionId).length;
  // A section that teaches only one of the concept's cards is mostly about something else, so it's the last resort.
  const nextSection =
    unreadSections.find(({ id }) => countCardsIn(id) > 1) ?? unreadSections.find(({ id }) => countCardsIn(id) > 0);
  return (
    nextSection && {
      kind: 'section',
      label: `Read “${nextSection.title}”`,
      path: `/learn/${nextSection.module}/${nextSection.id}/`,
    }
  );
}
