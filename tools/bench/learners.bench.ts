import { defaultSettings } from '#study/progress/log/settings.ts';
import { cardIds } from '#tests/support/many-cards.ts';
import {
  type Answer,
  CARDS,
  DAYS,
  figuresOf,
  FIRST_DAY,
  type Study,
  studyWithQuorum,
} from '#tests/support/ninety-days.ts';
import { createLearner, type Learner, learnerNames } from '#tests/support/simulated-learner.ts';
import type { Bench } from './bench-run.ts';
import type { Measured } from './measure.ts';

/** Lets each simulated learner study for 90 days with the default settings, once with Quorum and once with SM-2. */
export async function* benchLearners({ patience: { scale } }: Bench): AsyncIterable<Measured> {
  for (const name of learnerNames.slice(0, Math.ceil(scale * learnerNames.length))) {
    const one = createLearner(name, 1);
    const same = createLearner(name, 1);
    const measured = wordsOf(await studyWithQuorum(one, {}), one);
    yield { what: `${name} learner, Quorum`, measured, budget: '87 to 93 %, ≤ 15 min' };
    yield { what: `${name} learner, SM-2`, measured: wordsOf(studyWithSm2(same), same), budget: '' };
  }
}

function wordsOf(study: Study, learner: Learner): string {
  const { retention, reviewsPerDay, longestDayMinutes, remembered } = figuresOf(study, learner);
  return `${(retention * 100).toFixed(1)} %, ${reviewsPerDay.toFixed(1)} reviews a day, ≤ ${longestDayMinutes.toFixed(1)} min, knows ${Math.round(remembered)} of ${CARDS}`;
}

/** What SM-2's formula adds to a card's ease for the qualities 3, 4 and 5. A miss leaves the ease as it is. */
const easeChanges = { again: 0, hard: -0.14, good: 0, easy: 0.1 };

/**
 * SM-2 has no time limit and no desired retention: a card returns after 1 day, then 6, then the last interval times its
 * ease. As in Quorum, only a missed card is repeated on the same day.
 */
function studyWithSm2(learner: Learner): Study {
  const cards = cardIds(CARDS).map((id, index) => ({
    id,
    ease: 2.5,
    successes: 0,
    intervalDays: 0,
    dueDay: FIRST_DAY + Math.floor(index / defaultSettings.newCardsPerDay),
  }));
  const answers: Answer[] = [];
  for (let day = FIRST_DAY; day < FIRST_DAY + DAYS; day++) {
    const ask = (card: string, dueDay: number | null) => {
      const { grade, elapsedMs } = learner.answer(card, day);
      answers.push({ card, day, dueDay, elapsedMs, isRecalled: grade !== 'again' });
      return grade;
    };
    for (const card of cards.filter(({ dueDay }) => dueDay === day)) {
      const grade = ask(card.id, card.intervalDays === 0 ? null : day);
      card.ease = Math.max(1.3, card.ease + easeChanges[grade]);
      card.successes = grade === 'again' ? 0 : card.successes + 1;
      card.intervalDays = [1, 1, 6][card.successes] ?? Math.ceil(card.intervalDays * card.ease);
      card.dueDay = day + card.intervalDays;
      if (grade === 'again') ask(card.id, card.dueDay);
    }
  }
  return { answers, dueDays: cards.map(({ dueDay }) => dueDay) };
}
