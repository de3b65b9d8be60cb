import type { MemoryModel } from '#study/scheduling/memory.ts';
import type { EventKind, EventOf } from '#study/progress/log/event.ts';
import type { RowsByKind, SubjectKind } from './rows.ts';

/**
 * Defines how the rows for one kind of subject are computed: an initial row, and a pure reducer for each kind of event
 * that changes it.
 */
export interface Projection<Kind extends SubjectKind> {
  readonly initial: (key: string) => RowsByKind[Kind];
  readonly on: {
    readonly [Event in EventKind]?: (
      row: RowsByKind[Kind],
      event: EventOf<Event>,
      model: MemoryModel,
    ) => RowsByKind[Kind];
  };
}
