import { counted } from '#base/counted.ts';
import type { Deadline } from '#progress/planning/deadline.ts';
import { fsrs } from '#scheduling/fsrs.ts';
import { shortfall } from '#progress/planning/outlook.ts';
import type { StudyDay } from '#scheduling/study-day.ts';
import { nullIfUnavailable } from '#services/content/null-if-unavailable.ts';
import type { Services } from '#services/services.ts';
import { planOf } from '#services/study/study-plan.ts';
import { todaysQueue } from '#services/study/todays-queue.ts';
import { keepLoading, latestLoad, stateOf, useWatched } from '#features/page/screen-model.ts';
import { gapWords } from '#features/words/gap-words.ts';

export interface DeadlineProps {
  readonly deadline: Deadline;
  readonly today: StudyDay;
}

/** How many cards of the deadline are still new, and for how many of them the daily minutes leave no room. */
interface CardsLeft {
  readonly toLearn: number;
  readonly missing: number;
  readonly gapDays: number;
}

/** Says whether the learner is on course. It plays the cards through as Settings does, so that the two agree. */
export function DeadlineVerdict(props: DeadlineProps) {
  const { cards } = useWatched(watchCardsLeft).state.value;
  return cards && <>{verdictWords(props, cards)}</>;
}

function watchCardsLeft(services: Services) {
  const { state, set } = stateOf<{ readonly cards: CardsLeft | null }>({ cards: null });
  const load = latestLoad(async (isLatest) => {
    const queue = await todaysQueue(services, 'all').catch(nullIfUnavailable);
    if (!isLatest() || !queue?.ok) return;
    const plan = planOf(queue.value);
    const { toLearn, gapDays } = plan;
    set({ cards: { toLearn, gapDays, missing: toLearn > 0 ? shortfall(fsrs, plan) : 0 } });
  });
  return { state, watch: () => keepLoading(services.progress, load) };
}

function verdictWords({ deadline, today }: DeadlineProps, { toLearn, missing, gapDays }: CardsLeft): string {
  const time = deadline.day === today ? 'today' : `in ${deadline.day - today + 1} days`;
  const steps = (['section', 'check'] as const).flatMap((kind) => {
    const count = deadline.steps.filter((step) => step.kind === kind).length;
    return count > 0 ? counted(count, kind) : [];
  });
  const left = `${steps.join(' and ')} to do ${time}`;
  const limit = gapDays > 1 ? `if you study ${gapWords(gapDays)}` : 'within your daily limit';
  if (missing > 0) return `You’re behind: about ${counted(missing, 'card')} won’t fit ${limit}.`;
  if (!deadline.isPaceEnough) return `You’re not on track yet, with ${left}.`;
  if (steps.length > 0) return `At this pace you’re on track, with ${left}.`;
  if (toLearn > 0) return `You’re on track, with ${counted(toLearn, 'card')} to start ${time}.`;
  return 'You’re ready: no sections or checks are left, and you’ve started every card.';
}
