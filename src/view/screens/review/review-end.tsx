import type { VNode } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import type { ModuleSummary } from '#content/compiled.ts';
import { isOwnCardId } from '#content/own-cards/own-card-id.ts';
import { formatHour, saveReminderHour } from '#view/features/reminder/reminder-hour.ts';
import { saveReminder } from '#view/features/reminder/save-reminder.ts';
import type { Collection } from '#study/planner/collection.ts';
import { type DayOverview, buildDayOverview } from '#study/planner/day-overview.ts';
import { listCardsToRetry, countDueCards } from '#study/planner/due-cards.ts';
import { narrowCollection } from '#study/planner/filtered-review.ts';
import { listUnstartedCourseCards, listUnstartedOwnCards } from '#study/planner/new-cards.ts';
import { getReviewMinutes } from '#study/planner/rhythm.ts';
import type { Settings } from '#study/progress/log/settings.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import { hasTimeForCard } from '#study/scheduling/review-time.ts';
import { getFirstGrades, type Session } from '#study/scheduling/session.ts';
import { describeDue } from '#study/scheduling/study-day.ts';
import type { LoadedReview } from '#device/services/cards/read-filtered-review.ts';
import { dismiss, isDismissed } from '#device/services/device/dismissals.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { getPlannedReviewCards } from '#study/planner/day-plan.ts';
import { findNextDueDay } from '#study/planner/return-days.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Tile } from '#view/ui/drawing/tile.tsx';
import { useFocus } from '#view/ui/layout/focus.ts';
import { StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { Milestone } from '#view/ui/layout/milestone.tsx';
import { describeUpcomingPlan, describeMoreDueCards } from '#view/features/day/outlook-text.ts';
import { describeRedo } from '#view/features/day/redo-offer.ts';
import { NextActionFooter, getNextDayAction } from '#view/features/day/next-action.tsx';
import { buildReviewBeads } from './review-beads.ts';
import { describeReviewScore } from './describe-score.ts';
import type { ReviewModel } from './review-model.ts';
import styles from './review-screen.module.css';

interface ReviewOverProps {
  readonly model: ReviewModel;
  readonly review: LoadedReview;
  readonly modules: readonly ModuleSummary[];
}

/** The end of the review: lights a node for each card that the learner knew, and says what is left. */
export function ReviewEnd({ model, modules, review }: ReviewOverProps) {
  const { collection, entries, filter } = review;
  const { cards, today, deck, settings } = collection;
  const reviewed = filter ? narrowCollection(collection, filter.ids) : collection;
  const { session, rowsAtStart } = model.state.value;
  const { clock } = useServices();
  // The review has just read the rows, so its ending waits for nothing.
  const day = useMemo(
    () => buildDayOverview({ modules, rows: collection.studyRows, deck, index: null, now: clock.now() }),
    [review],
  );
  const [isReminderOffered] = useState(() => !isDismissed('reminderDismissed'));
  // The card that had the focus has disappeared. If the page has just been opened, the focus stays on its heading.
  const heading = useFocus<HTMLHeadingElement>(session.past !== null);
  const scheduled = [...reviewed.rows.values()].filter(
    (row) => row.dueDay !== null && !row.isSuspended && (cards.has(row.card) || isOwnCardId(row.card)),
  );
  const graded = gradeFirstTries(session, listCardsToRetry({ ...collection, rows: rowsAtStart }));
  const doneEarlier = scheduled.filter(({ lastDay }) => lastDay === today).map(({ card }) => card);
  const task = filter ? undefined : day.plan.open.find((each) => each.kind === 'review');
  const left = filter
    ? { due: countDueCards(reviewed, today), fresh: 0, toRetry: listCardsToRetry(reviewed).length }
    : day.left;
  const waiting = waitingWords(task ? { ...left, toRetry: 0 } : left, task ? task.cards + task.retries : 0);
  const canGoOn = waiting !== '';
  const state = stateWords(day, canGoOn, graded.size + doneEarlier.length > 0, filter !== undefined);
  const ahead = (): string =>
    filter ? nextOfFilterWords(collection, filter) : nextReviewWords(day.collection ?? collection);
  const others = filter ? restOfTodayWords(day) : '';
  const hasRunOut = !hasTimeForCard(session.leftMs) && graded.size > 0 && entries.some(({ card }) => !graded.has(card));
  const limit = hasRunOut ? `You’ve reached your ${getReviewMinutes(settings, today)}-minute limit. ` : '';
  const outlook = limit + (waiting || ahead()) + others;
  const asked = graded.size > 0 ? entries.map(({ card }) => card).filter((card) => graded.has(card)) : doneEarlier;
  const nodes = buildReviewBeads(asked, (card) => graded.get(card) !== 'again', model.moduleOf, modules);
  return (
    <>
      <div class={styles.over}>
        <Milestone
          ring={{ nodes, centre: nodes.length > 0 ? { seal: true } : { count: '0', unit: 'cards' } }}
          kicker={graded.size > 0 ? state : undefined}
          title={graded.size > 0 ? describeReviewScore([...graded.values()]) : state}
          headingRef={heading}
        >
          {outlook}
        </Milestone>
        {canGoOn && !task && <Button onClick={() => void model.goOn()}>Study more</Button>}
        {!filter && <RedoLink day={day} />}
        {graded.size > 0 && isReminderOffered && <ReminderOffer settings={settings} />}
        {graded.size === 0 && !canGoOn && scheduled.length > 0 && (
          <Button variant="quiet" href={href(`/cards/cram/${filter?.query ?? '?show=started'}`)}>
            Cram (won’t affect schedule)
          </Button>
        )}
      </div>
      <ReviewFoot model={model} day={day} filter={filter} />
    </>
  );
}

/** A card that has come back from an earlier sitting was not known at the first try. */
function gradeFirstTries(session: Session, retried: readonly string[]): ReadonlyMap<string, Grade> {
  const graded = new Map(getFirstGrades(session));
  for (const card of retried) if (graded.has(card)) graded.set(card, 'again');
  return graded;
}

/** The planner only offers a redo once no task is open, so this follows the day's last review. */
function RedoLink({ day: { offers } }: { readonly day: DayOverview }): VNode | null {
  const redo = offers.find((offer) => offer.kind === 'redo');
  if (!redo) return null;
  const { title, reason, path } = describeRedo(redo);
  return (
    <div class={styles.redo}>
      <Tile href={href(path)} hue={redo.module.hue} picture={null} kicker="Worth redoing" title={title} note={reason} />
    </div>
  );
}

/** A review of some cards leads back to where they were chosen, and the day's review to where Today would lead. */
function ReviewFoot({
  model,
  day,
  filter,
}: {
  readonly model: ReviewModel;
  readonly day: DayOverview;
  readonly filter: LoadedReview['filter'];
}) {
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
  const reviewOn = task?.kind === 'review' ? () => void model.load(task.isPart ? task.cards : undefined) : undefined;
  return <NextActionFooter day={day} way={getNextDayAction(day)} onClick={reviewOn} />;
}

function stateWords(
  { isDone, plan }: DayOverview,
  canGoOn: boolean,
  hasReviewed: boolean,
  isFiltered: boolean,
): string {
  if (isDone && !isFiltered) return 'Done for today';
  if (canGoOn || (!isFiltered && plan.tasks.some(({ kind }) => kind === 'reviewLater'))) return 'Done for now';
  if (isFiltered) return hasReviewed ? 'Done with these cards' : 'None of these cards is due';
  return hasReviewed ? 'Today’s cards are done' : 'Nothing is due';
}

/** Everything that is left, however the review has stopped. `asked` are the cards that the day still asks for. */
function waitingWords({ due, fresh, toRetry }: DayOverview['left'], asked: number): string {
  const sentences = [
    asked > 0 && `Today’s review has ${formatCount(asked, 'card')} left.`,
    due > 0 && describeMoreDueCards(due),
    toRetry > 0 && `You have ${formatCount(toRetry, 'card')} to retry.`,
    fresh > 0 && `${formatCount(fresh, 'new card is', 'new cards are')} ready if you have time.`,
  ];
  return sentences.filter(Boolean).join(' ');
}

const nextReviewWords = (collection: Collection): string =>
  describeUpcomingPlan(collection) || 'Read a section to add cards to your reviews.';

function nextOfFilterWords(collection: Collection, { ids, isAtLimit }: NonNullable<LoadedReview['filter']>): string {
  const { rows, settings, today } = collection;
  const next = findNextDueDay(narrowCollection(collection, ids));
  const due = next === Infinity ? '' : `The next one is due ${describeDue(next, today)}.`;
  const isWaiting = (card: string): boolean => ids.has(card) && !rows.get(card)?.memory;
  const unseen = [...listUnstartedCourseCards(collection).map(({ id }) => id), ...listUnstartedOwnCards(collection)];
  if (!isAtLimit || !unseen.some(isWaiting)) return due || 'None of them is in your reviews yet.';
  return `${due} New cards are on hold because your limit is ${formatCount(settings.newCardsPerDay, 'new card')} a day.`.trim();
}

function restOfTodayWords({ collection }: DayOverview): string {
  const count = collection ? getPlannedReviewCards(collection).length : 0;
  return count > 0 ? ` Today’s review has ${formatCount(count, 'card')} left.` : '';
}

/** Offers a reminder at the hour of this review. The offer is made once, even if it is ignored. */
function ReminderOffer({ settings }: { readonly settings: Settings }) {
  const services = useServices();
  const [advice, setAdvice] = useState('');
  const saved = useFocus<HTMLParagraphElement>(advice !== '');
  const { at, offset } = services.clock.now();
  const hour = new Date(at + offset * 60_000).getUTCHours();
  useEffect(() => {
    dismiss('reminderDismissed');
    saveReminderHour(hour);
  }, []);
  const save = async () => {
    setAdvice(await saveReminder(services, hour, settings));
  };
  return advice ? (
    <p class="quiet" ref={saved}>
      {advice} You can pick another time in Settings.
    </p>
  ) : (
    <button type="button" class={`quiet ${styles.reminder}`} onClick={() => void save()}>
      Add a {settings.reviewOn === 'everyDay' ? 'daily' : 'weekly'} reminder at {formatHour(hour)} to my calendar
    </button>
  );
}
