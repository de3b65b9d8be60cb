import { defaultSettings } from '#study/progress/log/settings.ts';
import { generateCardIds } from '#tests/support/many-cards.ts';
import {
  type SimulatedAnswer,
  SIMULATED_CARD_COUNT,
  SIMULATED_DAY_COUNT,
  computeStudyMetrics,
  FIRST_SIMULATED_DAY,
  type SimulatedStudy,
  studyWithQuorum,
} from '#tests/support/ninety-days.ts';
import {
  createSimulatedLearner,
  type SimulatedLearner,
  simulatedLearnerNames,
} from '#tests/support/simulated-learner.ts';
import type { BenchContext } from './bench-run.ts';
import type { BenchResult } from './measure.ts';

/**
 * Simulates each learner studying for 90 days with the default settings, once with Quorum's scheduler and once with the
 * classic SM-2 algorithm for comparison.
 */
export async function* benchLearners({ effort: { scale } }: BenchContext): AsyncIterable<BenchResult> {
  for (const name of simulatedLearnerNames.slice(0, Math.ceil(scale * simulatedLearnerNames.length))) {
    const quorumLearner = createSimulatedLearner(name, 1);
    const sm2Learner = createSimulatedLearner(name, 1);
    const measured = formatStudyMetrics(await studyWithQuorum(quorumLearner, {}), quorumLearner);
    yield { what: `${name} learner, Quorum`, measured, budget: '87 to 93 %, ≤ 15 min' };
    yield {
      what: `${name} learner, SM-2`,
      measured: formatStudyMetrics(studyWithSm2(sm2Learner), sm2Learner),
      budget: '',
    };
  }
}

function formatStudyMetrics(study: SimulatedStudy, learner: SimulatedLearner): string {
  const { retention, reviewsPerDay, longestDayMinutes, remembered } = computeStudyMetrics(study, learner);
  return `${(retention * 100).toFixed(1)} %, ${reviewsPerDay.toFixed(1)} reviews a day, ≤ ${longestDayMinutes.toFixed(1)} min, knows ${Math.round(remembered)} of ${SIMULATED_CARD_COUNT}`;
}

/**
 * How SM-2's formula changes a card's ease for qualities 3 (hard), 4 (good) and 5 (easy). A miss leaves the ease
 * unchanged.
 */
const easeChanges = { again: 0, hard: -0.14, good: 0, easy: 0.1 };

/**
 * SM-2 has no time limit and no desired retention: a card returns after 1 day, then 6, then the last interval times its
 * ease. As in Quorum, only a missed card is repeated on the same day.
 */
function studyWithSm2(learner: SimulatedLearner): SimulatedStudy {
  const cards = generateCardIds(SIMULATED_CARD_COUNT).map((id, index) => ({
    id,
    ease: 2.5,
    successes: 0,
    intervalDays: 0,
    dueDay: FIRST_SIMULATED_DAY + Math.floor(index / defaultSettings.newCardsPerDay),
  }));
  const answers: SimulatedAnswer[] = [];
  for (let day = FIRST_SIMULATED_DAY; day < FIRST_SIMULATED_DAY + SIMULATED_DAY_COUNT; day++) {
    // Records the learner's answer and returns its grade. `dueDay` is `null` for a new card.
    const ask = (card: string, dueDay: number | null) => {
      const { grade, elapsedMs } = learner.answer(card, day);
      answers.push({ card, day, dueDay, elapsedMs, isRecalled: grade !== 'again' });
      return grade;
    };
    for (const card of cards.filter(({ dueDay }) => dueDay === day)) {
      const grade = ask(card.id, card.intervalDays === 0 ? null : day);
      card.ease = Math.max(1.3, card.ease + easeChanges[grade]);
      card.successes = grade === 'again' ? 0 : card.successes + 1;
      // The interval is 1 day after a miss or the first success, and 6 days after the second.
      card.intervalDays = [1, 1, 6][card.successes] ?? Math.ceil(card.intervalDays * card.ease);
      card.dueDay = day + card.intervalDays;
      if (grade === 'again') ask(card.id, card.dueDay);
    }
  }
  return { answers, dueDays: cards.map(({ dueDay }) => dueDay) };
}
