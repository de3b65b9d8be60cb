import { useEffect, useMemo, useState } from 'preact/hooks';
import { counted } from '#base/counted.ts';
import type { ModuleSummary, PuzzleIndex } from '#content/compiled.ts';
import { isOwnCardId } from '#content/own-card-id.ts';
import { hourWords, keepReminderHour } from '#features/reminder/reminder-hour.ts';
import { saveReminder } from '#features/reminder/save-reminder.ts';
import type { Settings } from '#progress/settings.ts';
import { firstGrades } from '#scheduling/session.ts';
import { describeDue } from '#scheduling/study-day.ts';
import { dismiss, isDismissed } from '#services/device/dismissals.ts';
import { href } from '#services/device/navigation-service.ts';
import { useServices } from '#services/services.ts';
import { memoriesIn } from '#services/study/concept-memories.ts';
import { countCardsLeft, countDueCards } from '#services/study/due-count.ts';
import { narrowedQueue } from '#services/study/narrowed-queue.ts';
import { nextDueDay, nextReview, queueOn } from '#services/study/returns.ts';
import type { TodaysQueue } from '#services/study/todays-queue.ts';
import { Button } from '#ui/controls/button.tsx';
import { useFocus } from '#ui/layout/focus.ts';
import { Foot } from '#ui/layout/foot.tsx';
import { Milestone } from '#ui/layout/milestone.tsx';
import { moreDueWords } from '#features/words/more-due.ts';
import { dayOf, hasCardsLeft, type Day } from '#features/day/read-day.ts';
import { mainStep } from '#features/day/step-words.ts';
import { wayOn, WayOnFoot } from '#features/day/way-on.tsx';
import { nullIfUnavailable } from '#services/content/null-if-unavailable.ts';
import { reviewBeads } from './review-beads.ts';
import { biggestGain, gainWords, knownWords } from './review-gains.ts';
import type { ReviewModel } from './review-model.ts';
import styles from './review-screen.module.css';

interface ReviewOverProps {
  readonly model: ReviewModel;
  readonly queue: TodaysQueue;
  readonly modules: readonly ModuleSummary[];
}

/** The end of the review: lights a node for each card that the learner knew, and says what was gained. */
export function ReviewOver({ model, modules, queue }: ReviewOverProps) {
  const { cards, today, entries, deck, settings, filter } = queue;
  const reviewed = filter ? narrowedQueue(queue, filter.ids) : queue;
  const { session, rowsAtStart } = model.state.value;
  const day = useDayAfter(queue, modules);
  const [isReminderOffered] = useState(() => !isDismissed('reminderDismissed'));
  // The card that had the focus has disappeared. If the page has just been opened, the focus stays on its heading.
  const heading = useFocus<HTMLHeadingElement>(session.past !== null);
  const scheduled = [...reviewed.rows.values()].filter(
    (row) => row.dueDay !== null && !row.isSuspended && (cards.has(row.card) || isOwnCardId(row.card)),
  );
  const graded = firstGrades(session);
  const doneEarlier = scheduled.filter(({ lastDay }) => lastDay === today).map(({ card }) => card);
  const dueCount = !filter && day.queue ? countCardsLeft(day.queue) : countDueCards(reviewed);
  const canGoOn = filter ? dueCount > 0 : hasCardsLeft(day);
  const state = stateWords(day, canGoOn, graded.size + doneEarlier.length > 0, filter !== undefined);
  const ahead = (): string => (filter ? nextOfFilterWords(reviewed) : nextReviewWords(queue));
  const others = filter ? otherDueWords(queueOn(queue, today), filter.ids) : '';
  const outlook = (canGoOn ? waitingWords(dueCount) : ahead()) + others;
  const gain = biggestGain(memoriesIn({ ...queue, rows: rowsAtStart }).concepts, memoriesIn(queue).concepts);
  const asked = graded.size > 0 ? entries.map(({ card }) => card).filter((card) => graded.has(card)) : doneEarlier;
  const nodes = reviewBeads(asked, (card) => graded.get(card) !== 'again', model.moduleOf, modules);
  return (
    <>
      <div class={styles.over}>
        <Milestone
          ring={{ nodes, centre: nodes.length > 0 ? { seal: true } : { count: '0', unit: 'cards' } }}
          kicker={graded.size > 0 ? state : undefined}
          title={graded.size > 0 ? knownWords([...graded.values()]) : state}
          headingRef={heading}
        >
          {gain ? gainWords(gain, deck.concepts) : outlook}
        </Milestone>
        {gain && <p class="quiet">{outlook}</p>}
        {canGoOn && (filter || !isReviewNext(day)) && <Button onClick={() => void model.goOn()}>Keep reviewing</Button>}
        {graded.size > 0 && isReminderOffered && <ReminderOffer settings={settings} />}
        {graded.size === 0 && !canGoOn && scheduled.length > 0 && (
          <Button variant="quiet" href={href(`/cards/cram/${filter?.query ?? '?show=started'}`)}>
            Practise ahead (not graded)
          </Button>
        )}
      </div>
      <ReviewFoot model={model} day={day} filter={filter} />
    </>
  );
}

/** The review has just read the rows, so its ending waits for nothing. The puzzles only decide which drill has its turn. */
function useDayAfter({ studyRows: rows, deck }: TodaysQueue, modules: readonly ModuleSummary[]): Day {
  const { content, clock } = useServices();
  const [index, setIndex] = useState<PuzzleIndex | null>(null);
  const day = useMemo(() => dayOf({ modules, rows, deck, index, now: clock.now() }), [rows, index]);
  const isPractice = mainStep(day).kind === 'practice';
  useEffect(() => {
    if (isPractice) void content.puzzles().catch(nullIfUnavailable).then(setIndex);
  }, [isPractice]);
  return day;
}

const isReviewNext = (day: Day): boolean => ['review', 'welcome'].includes(mainStep(day).kind);

/** A review of some cards leads back to where they were chosen, and the day's review to where Today would lead. */
function ReviewFoot({
  model,
  day,
  filter,
}: {
  readonly model: ReviewModel;
  readonly day: Day;
  readonly filter: TodaysQueue['filter'];
}) {
  if (filter)
    return (
      <Foot>
        <Button variant="go" href={href(filter.origin.path)}>
          Done
        </Button>
      </Foot>
    );
  const way = wayOn(day, mainStep(day));
  const mostCards = Number(way.path.split('#')[1]) || undefined;
  return <WayOnFoot way={way} onClick={isReviewNext(day) ? () => void model.load(mostCards) : undefined} />;
}

function stateWords({ plan }: Day, canGoOn: boolean, hasReviewed: boolean, isFiltered: boolean): string {
  if (canGoOn) return 'Done for now';
  if (isFiltered) return hasReviewed ? 'Done with these cards' : 'None of these cards is due';
  if (plan.best.kind === 'enough') return 'Done for today';
  return hasReviewed ? 'Today’s cards are done' : 'Nothing is due';
}

function waitingWords(dueCount: number): string {
  return `${moreDueWords(dueCount)}. ${dueCount === 1 ? 'It' : 'They'} can wait for another day, or you can go on.`;
}

function nextReviewWords(queue: TodaysQueue): string {
  const next = nextReview(queue);
  if (!next) return 'Read a section to add cards to your reviews.';
  return `Your next review is ${describeDue(next.today, queue.today)}.`;
}

function nextOfFilterWords(reviewed: TodaysQueue): string {
  const { filter, rows, settings, today } = reviewed;
  const next = nextDueDay(reviewed);
  const due = next === Infinity ? '' : `The next of them is due ${describeDue(next, today)}.`;
  const isWaiting = (card: string): boolean => filter?.ids.has(card) === true && !rows.get(card)?.memory;
  if (!filter?.isAtLimit || ![...reviewed.toStart, ...reviewed.ownToStart()].some(isWaiting))
    return due || 'None of them is in your reviews yet.';
  return `${due} The new ones wait, because your limit is ${counted(settings.newCardsPerDay, 'new card')} a day.`.trim();
}

function otherDueWords(whole: TodaysQueue, ids: ReadonlySet<string>): string {
  const count = countDueCards(whole) - countDueCards(narrowedQueue(whole, ids));
  return count > 0 ? ` Apart from these, ${counted(count, 'card is', 'cards are')} due today.` : '';
}

/** Offers a reminder at the hour of this review. The offer is made once, even if it is ignored. */
function ReminderOffer({ settings }: { readonly settings: Settings }) {
  const services = useServices();
  const [isSaved, setSaved] = useState(false);
  const saved = useFocus<HTMLParagraphElement>(isSaved);
  const { at, offset } = services.clock.now();
  const hour = new Date(at + offset * 60_000).getUTCHours();
  useEffect(() => {
    dismiss('reminderDismissed');
    keepReminderHour(hour);
  }, []);
  const save = async () => {
    await saveReminder(services, hour, settings);
    setSaved(true);
  };
  return isSaved ? (
    <p class="quiet" ref={saved}>
      Open the saved file to add the reminder to your calendar. You can pick another time in Settings.
    </p>
  ) : (
    <button type="button" class={`quiet ${styles.reminder}`} onClick={() => void save()}>
      Add a {settings.reviewOn === 'everyDay' ? 'daily' : 'weekly'} reminder at {hourWords(hour)} to my calendar
    </button>
  );
}
