import { getLogPosition } from '#study/progress/log/log-position.ts';
import { isPass } from '#study/progress/old-formats/check-passes.ts';
import { createAttemptRow, withAnswer, withFinish, withStart } from './attempt-reducers.ts';
import type { Projection } from './projection.ts';
import type { CheckRow } from './rows.ts';

/** Tracks one attempt at a module's check. */
export const checkProjection: Projection<'check'> = {
  initial: (attempt) => ({ ...createAttemptRow(attempt), module: '' }),
  on: {
    checkStarted: (row, event) => withStart({ ...row, module: event.module }, event),
    checkAnswered: (row, { module, device, card, item, objective, response, isRight, score, confidence }) =>
      withMissedCards(
        withAnswer({ ...row, module }, { device, card, item, objective, response, isRight, score, confidence }),
      ),
    checkFinished: (row, finish) => {
      const passed = isPass(finish);
      // The first pass is when the module's cards were added to the reviews.
      const isFirstPass = passed && !row.result?.passed;
      const updatedRow = { ...row, module: finish.module, ...(isFirstPass && { added: getLogPosition(finish) }) };
      return withMissedCards(withFinish(updatedRow, { ...finish, passed }));
    },
  },
};

/** Replaces the row's `missedCards` with the cards of the wrong answers that count. */
function withMissedCards({ missedCards: _previousMissedCards, ...row }: CheckRow): CheckRow {
  const missedCards = row.answers
    .filter(({ isRight }) => !isRight)
    .flatMap(({ item }) => row.logged?.find((answer) => answer.item === item)?.card ?? []);
  return { ...row, ...(missedCards.length > 0 && { missedCards }) };
}

/** Counts the correct answers at each confidence level, across all checks. */
export const calibrationProjection: Projection<'calibration'> = {
  initial: () => ({ counts: { guess: { right: 0, of: 0 }, think: { right: 0, of: 0 }, sure: { right: 0, of: 0 } } }),
  on: {
    checkAnswered: ({ counts }, { confidence, isRight }) => {
      const { right, of } = counts[confidence];
      return { counts: { ...counts, [confidence]: { right: right + (isRight ? 1 : 0), of: of + 1 } } };
    },
  },
};
