import { toStudyDay } from '#study/scheduling/study-day.ts';
import type { EventOf } from '#study/progress/log/event.ts';
import type { Projection } from './projection.ts';
import type { PracticeRow } from './rows.ts';

/** More than the course has written questions. Drills have no such bound, so the row needs a limit of its own. */
const MAX_MISSED = 500;
/** The next level of a drill depends on this many answers. */
const DRILL_ANSWERS_KEPT = 2;

/** The questions that the learner has missed, and the last answers in each family of drills. */
export const practiceProjection: Projection<'practice'> = {
  initial: () => ({ missed: [], drills: [] }),
  on: {
    checkAnswered: withAnswer,
    questionAnswered: withAnswer,
    drillAnswered: (row, { family, level, isRight }) => {
      const own = [...row.drills.filter((answer) => answer.family === family), { family, level, isRight }];
      const others = row.drills.filter((answer) => answer.family !== family);
      return { ...row, drills: [...others, ...own.slice(-DRILL_ANSWERS_KEPT)] };
    },
  },
};

/** A right answer on the day of the miss settles nothing, because the learner has only just read the solution. */
function withAnswer(row: PracticeRow, event: EventOf<'checkAnswered' | 'questionAnswered'>): PracticeRow {
  const { item, module, card, isRight } = event;
  const day = toStudyDay(event);
  const kept = row.missed.filter((missed) => missed.item !== item || (isRight && missed.day === day));
  return { ...row, missed: isRight ? kept : [...kept, { item, module, card, day }].slice(-MAX_MISSED) };
}
