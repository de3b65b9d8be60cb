import type { Memory } from '#study/scheduling/memory.ts';
import type { EventKind, EventOf } from '#study/progress/log/event.ts';
import type { Rows, SubjectKind } from './rows.ts';

/**
 * How the rows of one kind of subject are computed: the row before any event, and a pure reducer for each kind of event
 * that changes it.
 */
export interface Projection<Kind extends SubjectKind> {
  readonly initial: (key: string) => Rows[Kind];
  readonly on: {
    readonly [Event in EventKind]?: (row: Rows[Kind], event: EventOf<Event>, memory: Memory) => Rows[Kind];
  };
}
