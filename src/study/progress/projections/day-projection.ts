import { clampAnswerMs } from '#study/scheduling/review-time.ts';
import type { EventHead, GradeOutcome } from '#study/progress/log/event.ts';
import type { Projection } from './projection.ts';
import type { DayRow } from './rows.ts';

const countQuestion = createCountReducer('questions');

/** Sums up the learner's activity on one study day. The row's key is the day's number. */
export const dayProjection: Projection<'day'> = {
  initial: (day) => ({
    day: Number(day),
    graded: 0,
    sectionsRead: 0,
    checksFinished: 0,
    puzzlesSolved: 0,
    questions: 0,
    hasOtherAnswers: false,
    reviewMs: 0,
  }),
  on: {
    // A card at the end of a section is part of that section's minutes.
    cardGraded: (row, event) =>
      withGrade(row, event.tick, event.during === 'review' ? clampAnswerMs(event.elapsedMs) : 0),
    checkAnswered: withCardAnswer,
    quizAnswered: (row, event) => countQuestion(withCardAnswer(row, event), event),
    puzzlePredicted: withCardAnswer,
    cardsCrammed: withOtherAnswer,
    promptAnswered: withOtherAnswer,
    puzzleAttempted: withOtherAnswer,
    textsWritten: withOtherAnswer,
    puzzleSolved: createCountReducer('puzzlesSolved'),
    questionAnswered: countQuestion,
    drillAnswered: countQuestion,
    caseAnswered: countQuestion,
    explanationGraded: countQuestion,
    sectionRead: createCountReducer('sectionsRead'),
    checkFinished: createCountReducer('checksFinished'),
  },
};

function withCardAnswer(row: DayRow, { outcome, tick }: EventHead & { readonly outcome: GradeOutcome | null }): DayRow {
  return outcome === null ? withOtherAnswer(row) : withGrade(row, tick, 0);
}

function withOtherAnswer(row: DayRow): DayRow {
  return { ...row, hasOtherAnswers: true };
}

type CounterField = 'puzzlesSolved' | 'questions' | 'sectionsRead' | 'checksFinished';

function createCountReducer(field: CounterField): (row: DayRow, event: EventHead) => DayRow {
  return (row, { tick }) => ({ ...row, firstTick: row.firstTick ?? tick, [field]: row[field] + 1 });
}

/** Every field is listed explicitly for speed, because a replay creates one of these rows for every grade. */
function withGrade(row: DayRow, tick: number, spentMs: number): DayRow {
  return {
    day: row.day,
    firstTick: row.firstTick ?? tick,
    graded: row.graded + 1,
    sectionsRead: row.sectionsRead,
    checksFinished: row.checksFinished,
    puzzlesSolved: row.puzzlesSolved,
    questions: row.questions,
    hasOtherAnswers: row.hasOtherAnswers,
    reviewMs: row.reviewMs + spentMs,
  };
}
