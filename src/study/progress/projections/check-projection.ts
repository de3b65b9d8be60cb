import { MIN_CORRECT_TO_PASS } from '#study/assessment/check-result.ts';
import type { EventOf } from '#study/progress/log/event.ts';
import { selectFinishingAnswers } from './finishing-answers.ts';
import { getLogPosition } from '#study/progress/log/log-position.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import type { Projection } from './projection.ts';
import type { CheckRow, LoggedAnswer } from './rows.ts';

/**
 * One attempt at a module's check. While it is open, the first answer to an item counts, because a second one came
 * after the explanation. If the log holds several finishes, the first pass counts, or else the first finish.
 */
export const checkProjection: Projection<'check'> = {
  initial: (attempt) => ({ attempt, module: '', items: [], answers: [], startedAt: 0, result: null }),
  on: {
    checkStarted: (row, { module, items, at }) => ({ ...row, module, items, startedAt: at }),
    checkAnswered: (row, event) => {
      const { module, device, card, item, objective, response, isRight, score, confidence } = event;
      if (row.result?.passed) return row;
      const logged = [...(row.logged ?? []), { device, card, item, objective, response, isRight, score, confidence }];
      if (row.result !== null) return { ...row, logged };
      const first = logged.filter((answer) => answer === logged.find((other) => other.item === answer.item));
      return withAnswers({ ...row, module, logged, answeredDay: toStudyDay(event) }, first);
    },
    checkFinished: (row, finish) => {
      const { module, right, of, at } = finish;
      const passed = isPass(finish);
      if (row.result !== null && (row.result.passed || !passed)) return row;
      const { logged = [], ...rest } = row;
      const finished = {
        ...rest,
        ...(passed ? { added: getLogPosition(finish) } : { logged }),
        module,
        result: { right, of, passed, at },
      };
      return withAnswers(finished, selectFinishingAnswers(logged, finish));
    },
  },
};

/** Early releases failed a perfect score if an update had added an objective while the attempt was open. */
function isPass({ right, of, passed }: EventOf<'checkFinished'>): boolean {
  return right >= MIN_CORRECT_TO_PASS && (passed || right === of);
}

function withAnswers({ missedCards: _earlier, ...row }: CheckRow, counted: readonly LoggedAnswer[]): CheckRow {
  const missedCards = counted.filter(({ isRight }) => !isRight).map(({ card }) => card);
  const answers = counted.map(({ device: _device, card: _card, ...answer }) => answer);
  return { ...row, answers, ...(missedCards.length > 0 && { missedCards }) };
}

export const calibrationProjection: Projection<'calibration'> = {
  initial: () => ({ counts: { guess: { right: 0, of: 0 }, think: { right: 0, of: 0 }, sure: { right: 0, of: 0 } } }),
  on: {
    checkAnswered: ({ counts }, { confidence, isRight }) => {
      const { right, of } = counts[confidence];
      return { counts: { ...counts, [confidence]: { right: right + (isRight ? 1 : 0), of: of + 1 } } };
    },
  },
};
