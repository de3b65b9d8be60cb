/** What the buttons on a deck, a concept or a filtered list of cards do. */
import { formatCount, pluralise } from '#base/plural.ts';
import type { ModuleSummary } from '#content/compiled.ts';
import type { Concept } from '#content/reference/concept.ts';
import { formatReviewSize, STUDY_MORE_LINK, describeTask } from '#view/features/day/task-labels.ts';
import { buildStudyMoreReview } from '#study/planner/review.ts';
import { type CardFilter, filterCards, serialiseCardFilter } from '#device/services/cards/card-filter.ts';
import type { CardList, ListedCard } from '#device/services/cards/card-list.ts';
import { findOpenReviewTask } from '#study/planner/day-plan.ts';
import { planReviewForFilter } from '#device/services/cards/read-filtered-review.ts';

export interface StudyAction {
  /** Only `review` is part of today's plan. */
  readonly kind: 'review' | 'more' | 'section' | 'cram';
  readonly label: string;
  readonly path: string;
}

/** Reviews these cards' share of today's review or, if they have none, studies more of them. Both count towards the schedule. */
export function getReviewAction(
  list: CardList,
  filter: CardFilter,
  found?: readonly ListedCard[],
): StudyAction | undefined {
  const query = serialiseCardFilter(filter);
  if (query !== '') {
    const filtered = planReviewForFilter(list, filter, found);
    return actionFor(filtered.filter.isShareOfToday ? 'review' : 'more', filtered.entries.length, `/review/${query}`);
  }
  const review = findOpenReviewTask(list.collection);
  if (review) {
    const { path } = describeTask(review, list.collection.studyRows);
    return { kind: 'review', label: `Review ${formatReviewSize(review)}`, path };
  }
  return actionFor('more', buildStudyMoreReview(list.collection).entries.length, STUDY_MORE_LINK.path);
}

function actionFor(kind: 'review' | 'more', count: number, path: string): StudyAction | undefined {
  const label = `${kind === 'review' ? `Review ${count}` : `Study ${count} more`} ${pluralise(count, 'card')}`;
  return count > 0 ? { kind, label, path } : undefined;
}

/** There is none if all the cards are suspended. */
export function getCramAction(
  list: CardList,
  filter: CardFilter,
  found: readonly ListedCard[],
): StudyAction | undefined {
  const left = found.filter(({ card }) => !list.collection.rows.get(card.id)?.isSuspended).length;
  const path = `/cards/cram/${serialiseCardFilter(filter)}`;
  return left > 0 ? { kind: 'cram', label: `Cram ${formatCount(left, 'card')}`, path } : undefined;
}

/** The primary button of a key concept, whose cards `filter` finds. */
export function getConceptAction(
  concept: Pick<Concept, 'module'>,
  list: CardList,
  filter: CardFilter,
): StudyAction | undefined {
  const found = filterCards(list, filter);
  return (
    getReviewAction(list, filter, found) ?? sectionAction(concept, list, found) ?? getCramAction(list, filter, found)
  );
}

function sectionAction(
  concept: Pick<Concept, 'module'>,
  { collection: { studyRows, cards } }: CardList,
  found: readonly ListedCard[],
): StudyAction | undefined {
  const { modules, known } = studyRows;
  // Another module may prepare the concept without ever naming it.
  const isOwn = ({ id }: ModuleSummary): boolean => id === concept.module;
  const ownFirst = [...modules.filter(isOwn), ...modules.filter((module) => !isOwn(module))];
  const unread = ownFirst.flatMap(({ id: module, sections }) =>
    sections.filter(({ id }) => !known.has(id)).map((section) => ({ ...section, module })),
  );
  const cardsIn = (section: string): number =>
    found.filter(({ card }) => cards.get(card.id)?.section === section).length;
  // A section that teaches a single card of the concept is mostly about something else, so it comes last.
  const next = unread.find(({ id }) => cardsIn(id) > 1) ?? unread.find(({ id }) => cardsIn(id) > 0);
  return next && { kind: 'section', label: `Read “${next.title}”`, path: `/learn/${next.module}/${next.id}/` };
}
