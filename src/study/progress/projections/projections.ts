import type { MemoryModel } from '#study/scheduling/memory.ts';
import { cardProjection } from './card-projection.ts';
import { calibrationProjection, checkProjection } from './check-projection.ts';
import { courseOrderProjection } from './course-order-projection.ts';
import { dayProjection } from './day-projection.ts';
import type { ProgressEvent } from '#study/progress/log/event.ts';
import { importsProjection } from './imports-projection.ts';
import { ownDeckProjection } from './own-deck-projection.ts';
import { practiceProjection } from './practice-projection.ts';
import type { Projection } from './projection.ts';
import { puzzleProjection } from './puzzle-projection.ts';
import { quizHistoryProjection, quizProjection } from './quiz-projection.ts';
import { conceptProjection, promptProjection, sectionProjection } from './reading-projections.ts';
import type { RowsByKind, SubjectKind } from './rows.ts';
import { seenQuestionsProjection } from './seen-projection.ts';
import { settingsProjection } from './settings-projection.ts';
import { writingProjection } from './writing-projection.ts';

const projections: { readonly [Kind in SubjectKind]: Projection<Kind> } = {
  card: cardProjection,
  section: sectionProjection,
  prompt: promptProjection,
  concept: conceptProjection,
  check: checkProjection,
  quiz: quizProjection,
  quizHistory: quizHistoryProjection,
  seenQuestions: seenQuestionsProjection,
  courseOrder: courseOrderProjection,
  practice: practiceProjection,
  day: dayProjection,
  puzzle: puzzleProjection,
  calibration: calibrationProjection,
  ownDeck: ownDeckProjection,
  imports: importsProjection,
  ownCard: writingProjection,
  wording: writingProjection,
  note: writingProjection,
  answer: writingProjection,
  designReview: writingProjection,
  labSetUp: writingProjection,
  settings: settingsProjection,
};

/**
 * Applies one more event to a row, which is `undefined` before its first event. The event must sort after every event
 * already applied. An undo can't be applied this way, because the row already includes the undone event, so the
 * row has to be replayed instead.
 */
export function applyEventToRow<Kind extends SubjectKind>(
  kind: Kind,
  key: string,
  row: RowsByKind[Kind] | undefined,
  event: ProgressEvent,
  model: MemoryModel,
): RowsByKind[Kind] {
  const projection = projections[kind];
  const currentRow = row ?? projection.initial(key);
  // Each reducer takes the kind of event that it's keyed by, but TypeScript can't infer that when the key is a union.
  const reducer = projection.on[event.kind] as
    | ((row: RowsByKind[Kind], event: ProgressEvent, model: MemoryModel) => RowsByKind[Kind])
    | undefined;
  return reducer === undefined ? currentRow : reducer(currentRow, event, model);
}
