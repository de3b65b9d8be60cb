import type { Deadline } from '#planner/deadline.ts';
import { fsrs } from '#scheduling/fsrs.ts';
import { shortfall } from '#planner/outlook.ts';
import { nullIfUnavailable } from '#services/content/null-if-unavailable.ts';
import type { Services } from '#services/services.ts';
import { studyPlanOf } from '#planner/study-plan.ts';
import { keepLoading, latestLoad, stateOf, useWatched } from '#features/page/screen-model.ts';
import { cardsVerdict } from '#features/day/deadline-words.ts';
import { readCollection } from '#services/study/read-collection.ts';

/** How many cards of the deadline are still new, and for how many of them the daily minutes leave no room. */
interface CardsLeft {
  readonly toLearn: number;
  readonly missing: number;
}

/** The part of the verdict that has to simulate the coming reviews. */
export function DeadlineVerdict({ deadline }: { readonly deadline: Deadline }) {
  const { cards } = useWatched(watchCardsLeft).state.value;
  return cards && <>{cardsVerdict(deadline, cards.toLearn, cards.missing)}</>;
}

function watchCardsLeft(services: Services) {
  const { state, set } = stateOf<{ readonly cards: CardsLeft | null }>({ cards: null });
  const load = latestLoad(async (isLatest) => {
    const collection = await readCollection(services, 'all').catch(nullIfUnavailable);
    if (!isLatest() || !collection?.ok) return;
    const plan = studyPlanOf(collection.value);
    set({ cards: { toLearn: plan.toLearn, missing: shortfall(fsrs, plan) } });
  });
  return { state, watch: () => keepLoading(services.progress, load) };
}
