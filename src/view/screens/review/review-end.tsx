import { useEffect, useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import type { ModuleSummary } from '#content/compiled.ts';
import { isOwnCardId } from '#content/own-cards/own-card-id.ts';
import { formatHour, hasReminderHour } from '#view/features/reminder/reminder-hour.ts';
import { saveReminder } from '#view/features/reminder/save-reminder.ts';
import type { Collection } from '#study/planner/collection.ts';
import { type DayOverview, buildDayOverview } from '#study/planner/day-overview.ts';
import { listCardsToRetry, countDueCards } from '#study/planner/due-cards.ts';
import { narrowCollection } from '#study/planner/filtered-review.ts';
import { listUnstartedCourseCards, listUnstartedOwnCards } from '#study/planner/new-cards.ts';
import type { Settings } from '#study/progress/log/settings.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import { hasTimeForCard } from '#study/scheduling/review-time.ts';
import { getFirstGrades, type Session } from '#study/scheduling/session.ts';
import { describeDue } from '#study/scheduling/study-day.ts';
import type { LoadedReview } from '#device/services/cards/read-filtered-review.ts';
import { dismiss, isDismissed } from '#device/services/browser/dismissals.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { getPlannedReviewCards } from '#study/planner/day-plan.ts';
import { findNextDueDay } from '#study/planner/return-days.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { useFocus } from '#view/ui/layout/focus.ts';
import { StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { Milestone } from '#view/ui/layout/milestone.tsx';
import { describeUpcomingPlan, describeRemainingCards } from '#view/features/day/outlook-text.ts';
import { NextActionFooter, getNextDayAction } from '#view/features/day/next-action.tsx';
import { buildReviewDots } from './review-dots.ts';
import { describeEarlyStop } from './describe-early-stop.ts';
import { describeExplanations } from './describe-explanations.ts';
import { describeMasteryChanges } from './describe-mastery-changes.ts';
import { describeMisses } from './describe-misses.ts';
import { MissedCards } from './missed-cards.tsx';
import type { ReviewModel } from './review-model.ts';
import { ReviewScore } from './review-score.tsx';
import styles from './review-end.module.css';

export interface ReviewEndProps {
  readonly model: ReviewModel;
  readonly review: LoadedReview;
  readonly modules: readonly ModuleSummary[];
}

/** The review's summary: the score, what's left to do, and the cards that the learner missed. */
export function ReviewEnd({ model, modules, review }: ReviewEndProps) {
  const { collection, entries, filter } = review;
  const { cards, today, deck, settings } = collection;
  const reviewedCollection = filter ? narrowCollection(collection, filter.ids) : collection;
  const { session, undos, rememberedConcepts, ownCards } = model.state.value;
  const { clock, navigation } = useServices();
  // The review has just read the rows, so the overview can be built from them without waiting.
  const dayOverview = useMemo(
    () => buildDayOverview({ modules, rows: collection.studyRows, deck, puzzleIndex: null, now: clock.now() }),
    [review],
  );
  const [isReminderOffered] = useState(() => !isDismissed('reminderDismissed') && !hasReminderHour(settings));
  // The focused card is gone, so move focus here. If the page has only just opened, focus stays on its `h1`.
  const headingRef = useFocus<HTMLHeadingElement>(session.past !== null || undos.length > 0);
  // The last card may have left the page scrolled down. After a reload or Back, the page keeps its place instead.
  useLayoutEffect(() => {
    if (entries.length > 0) scrollTo(0, 0);
  }, []);
  const scheduledRows = [...reviewedCollection.rows.values()].filter(
    (row) => row.dueDay !== null && !row.isSuspended && (cards.has(row.card) || isOwnCardId(row.card)),
  );
  const firstGrades = gradeFirstTries(session, collection);
  const missedIds = [...firstGrades].flatMap(([card, grade]) => (grade === 'again' ? card : []));
  const cardsDoneToday = scheduledRows.filter(({ lastDay }) => lastDay === today).map(({ card }) => card);
  const hasMisses = missedIds.length > 0;
  const { outlook, hasCardsLeft, canStudyMore } = describeOutlook(review, dayOverview, hasMisses);
  const isOutOfTime = !hasTimeForCard(session.leftMs) && firstGrades.size > 0 && hasCardsLeft;
  const timeText = describeEarlyStop(session) || (isOutOfTime && 'The review’s time is up.');
  const summary = [timeText, hasMisses && describeMisses(collection, missedIds), outlook].filter(Boolean).join(' ');
  const hasReviewed = firstGrades.size + cardsDoneToday.length > 0;
  const statusText = getEndStatus(dayOverview, hasCardsLeft, hasReviewed, filter !== undefined);
  const explanationText = filter ? '' : describeExplanations(collection);
  const newsText = `${explanationText} ${describeMasteryChanges(collection, rememberedConcepts)}`.trim();
  const title = firstGrades.size > 0 ? describeReviewScore([...firstGrades.values()]) : statusText;
  // If nothing was reviewed, the ring shows the cards that were graded earlier today, as in a lesson.
  const ringCardIds = firstGrades.size > 0 ? [...firstGrades.keys()] : cardsDoneToday;
  const nodes = buildReviewDots(ringCardIds, (card) => firstGrades.get(card) !== 'again', model.getModuleId, modules);
  const studyMore = (): void => {
    // The URL has to select the same review after a reload. A filter's query already does.
    if (!filter) navigation.rewriteUrl({ fragment: 'more' });
    void model.loadMore();
  };
  return (
    <>
      <div class={hasMisses ? styles.listed : styles.centred}>
        {hasMisses ? (
          <ReviewScore nodes={nodes} kicker={statusText} title={title} headingRef={headingRef}>
            {summary}
          </ReviewScore>
        ) : (
          <Milestone
            ring={{ nodes, centre: nodes.length > 0 ? { seal: true } : { count: '0', unit: 'cards' } }}
            kicker={firstGrades.size > 0 ? statusText : undefined}
            title={title}
            headingRef={headingRef}
          >
            {summary}
          </Milestone>
        )}
        {newsText && <p class="quiet">{newsText}</p>}
        {canStudyMore && <Button onClick={studyMore}>Study more</Button>}
        {firstGrades.size > 0 && isReminderOffered && <ReminderOffer settings={settings} />}
        {hasMisses && <MissedCards {...{ missedIds, collection, ownCards, modules }} />}
        {firstGrades.size === 0 && !hasCardsLeft && scheduledRows.length > 0 && (
          <Button variant="quiet" href={href(`/cards/cram/${filter?.query ?? '?show=started'}`)}>
            Cram (won’t affect schedule)
          </Button>
        )}
      </div>
      <ReviewEndFooter model={model} day={dayOverview} filter={filter} />
    </>
  );
}

/**
 * Returns each card's first grade, leaving out cards that have been deleted since. A card that was missed earlier in
 * the day counts as Again, so that a retry left over from another session isn't taken for a recall.
 */
function gradeFirstTries(session: Session, { rows }: Collection): ReadonlyMap<string, Grade> {
  const firstGrades = new Map<string, Grade>();
  for (const [card, grade] of getFirstGrades(session)) {
    const row = rows.get(card);
    if (row) firstGrades.set(card, row.isMissedOnLastDay ? 'again' : grade);
  }
  return firstGrades;
}

/**
 * After a filtered review, links back to the page it started from. After the day's review, offers Today's next action.
 */
function ReviewEndFooter({
  model,
  day,
  filter,
}: {
  readonly model: ReviewModel;
  readonly day: DayOverview;
  readonly filter: LoadedReview['filter'];
}) {
  const { navigation } = useServices();
  if (filter) {
    return (
      <StudyFooter isCentred>
        <Button variant="go" href={href(filter.origin.path)} returns>
          Done
        </Button>
      </StudyFooter>
    );
  }
  const [task] = day.plan.open;
  const startReview = (): void => {
    // The URL has to select the same review after a reload.
    navigation.rewriteUrl({ fragment: '' });
    void model.load();
  };
  const startNextReview = task?.kind === 'review' ? startReview : undefined;
  return <NextActionFooter day={day} action={getNextDayAction(day)} onClick={startNextReview} />;
}

/** Describes the cards that are left or, if there are none, when the next review is. */
function describeOutlook(
  { collection, filter }: LoadedReview,
  dayOverview: DayOverview,
  hasMisses: boolean,
): { readonly outlook: string; readonly hasCardsLeft: boolean; readonly canStudyMore: boolean } {
  const { today } = collection;
  // Set if today's plan still requires a review, as when the learner only did part of it.
  const reviewTask = filter ? undefined : dayOverview.plan.open.find((openTask) => openTask.kind === 'review');
  const narrowedCollection = filter && narrowCollection(collection, filter.ids);
  const remaining = narrowedCollection
    ? { due: countDueCards(narrowedCollection, today), fresh: 0, toRetry: listCardsToRetry(narrowedCollection).length }
    : dayOverview.remainingCounts;
  const plannedCount = reviewTask ? reviewTask.cards + reviewTask.retries : 0;
  const remainingText =
    plannedCount > 0
      ? `Today’s review has ${formatCount(plannedCount, 'card')} left.`
      : describeRemainingCards(remaining, collection);
  const describeNextDue = (): string =>
    filter
      ? describeNextFilteredReview(collection, filter)
      : describeNextPlannedReview(dayOverview.collection ?? collection);
  const restOfTodayText = filter ? describeRestOfToday(dayOverview) : '';
  // The sentence about the misses already says when the reviews go on.
  const outlook = ((remainingText || (hasMisses ? '' : describeNextDue())) + restOfTodayText).trim();
  const hasCardsLeft = remainingText !== '';
  return { outlook, hasCardsLeft, canStudyMore: hasCardsLeft && !reviewTask };
}

function getEndStatus(
  { isDone }: DayOverview,
  hasCardsLeft: boolean,
  hasReviewed: boolean,
  isFiltered: boolean,
): string {
  if (isDone && !isFiltered) return 'Done for today';
  if (hasCardsLeft) return 'Done for now';
  if (isFiltered) return hasReviewed ? 'Done with these cards' : 'None of these cards is due';
  return hasReviewed ? 'Today’s cards are done' : 'Nothing is due';
}

function describeNextPlannedReview(collection: Collection): string {
  const hasStartedCards = [...collection.rows.values()].some(({ memory }) => memory);
  return describeUpcomingPlan(collection) || (hasStartedCards ? '' : 'Read a section to add cards to your reviews.');
}

/** Says when the next of the filtered cards is due, and whether the new-card limit is holding any of them back. */
function describeNextFilteredReview(
  collection: Collection,
  { ids, reachesNewCardLimit }: NonNullable<LoadedReview['filter']>,
): string {
  const { rows, settings, today } = collection;
  const nextDueDay = findNextDueDay(narrowCollection(collection, ids));
  const dueText = nextDueDay === Infinity ? '' : `The next one is due ${describeDue(nextDueDay, today)}.`;
  const isUnstartedMatch = (card: string): boolean => ids.has(card) && !rows.get(card)?.memory;
  const unstartedCardIds = [
    ...listUnstartedCourseCards(collection).map(({ id }) => id),
    ...listUnstartedOwnCards(collection),
  ];
  if (!reachesNewCardLimit || !unstartedCardIds.some(isUnstartedMatch)) {
    return dueText || 'None of them is in your reviews yet.';
  }
  return `${dueText} New cards are on hold because your limit is ${formatCount(settings.newCardsPerDay, 'new card')} a day.`.trim();
}

/** Returns '' or a sentence with a leading space, ready to append. */
function describeRestOfToday({ collection }: DayOverview): string {
  const count = collection ? getPlannedReviewCards(collection).length : 0;
  return count > 0 ? ` Today’s review has ${formatCount(count, 'card')} left.` : '';
}

/** Offers a calendar reminder at the current hour. The offer is only made once, even if the learner ignores it. */
function ReminderOffer({ settings }: { readonly settings: Settings }) {
  const services = useServices();
  const [advice, setAdvice] = useState('');
  const adviceRef = useFocus<HTMLParagraphElement>(advice !== '');
  const { at, offset } = services.clock.now();
  const hour = new Date(at + offset * 60_000).getUTCHours();
  useEffect(() => void dismiss('reminderDismissed'), []);
  const save = async () => {
    setAdvice(await saveReminder(services, hour, settings));
  };
  return advice ? (
    <p class="quiet" ref={adviceRef}>
      {advice} You can pick another time in Settings.
    </p>
  ) : (
    <button type="button" class={`quiet ${styles.reminder}`} onClick={() => void save()}>
      Add a review reminder at {formatHour(hour)} to my calendar
    </button>
  );
}

/** Says how many cards the learner remembered, given the first grade of each. */
export function describeReviewScore(grades: readonly Grade[]): string {
  const knownCount = grades.filter((grade) => grade !== 'again').length;
  if (knownCount === 0) return `You practised ${formatCount(grades.length, 'card')}`;
  if (knownCount < grades.length) return `You remembered ${knownCount} of ${grades.length}`;
  return ['You remembered it', 'You remembered both'][knownCount - 1] ?? `You remembered all ${knownCount}`;
}
