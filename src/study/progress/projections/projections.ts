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
import { conceptProjection, promptProjection, sectionProjection } from './reading-projections.ts';
import type { RowsByKind, SubjectKind } from './rows.ts';
import { settingsProjection } from './settings-projection.ts';
import { writingProjection } from './writing-projection.ts';

const projections: { readonly [Kind in SubjectKind]: Projection<Kind> } = {
  card: cardProjection,
  section: sectionProjection,
  prompt: promptProjection,
  concept: conceptProjection,
  check: checkProjection,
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
 * Applies one more event to a row, which is `undefined` before the first event. The event must sort after all those
 * that the row was made from. A `gradeUndone` event cannot be applied like this, because the row already contains the
 * grade that it undoes, so the row must be replayed.
 */
export function applyEventToRow<Kind extends SubjectKind>(
  kind: Kind,
  key: string,
  row: RowsByKind[Kind] | undefined,
  event: ProgressEvent,
  memory: MemoryModel,
): RowsByKind[Kind] {
  const projection = projections[kind];
  const before = row ?? projection.initial(key);
  // The reducer that is stored under a kind takes events of that kind, but TypeScript cannot infer that from a lookup
  // by a union.
  const reduce = projection.on[event.kind] as
    | ((row: RowsByKind[Kind], event: ProgressEvent, memory: MemoryModel) => RowsByKind[Kind])
    | undefined;
  return reduce === undefined ? before : reduce(before, event, memory);
}
