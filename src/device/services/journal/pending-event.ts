import type { EventBody } from '#study/progress/log/event.ts';
import type { Grade } from '#study/scheduling/memory.ts';

type Body<Kind extends EventBody['kind']> = Extract<EventBody, { readonly kind: Kind }>;

/**
 * An answer that also grades a card. Its event has to say when the card is due again, and that depends on the card's
 * memory. So the due day is computed when the answer is written to the log (`complete-event.ts`).
 */
export type UnscheduledAnswer =
  /** A recall prompt at the end of a section. */
  | {
      readonly kind: 'recallAnswered';
      readonly card: string;
      readonly major: number;
      readonly grade: Grade;
      readonly elapsedMs: number;
    }
  /** An item of a check. */
  | ({ readonly kind: 'itemAnswered' } & Omit<Body<'checkAnswered'>, 'kind' | 'outcome'>)
  /** A prediction before a round of a puzzle. */
  | ({ readonly kind: 'roundPredicted' } & Omit<Body<'puzzlePredicted'>, 'kind' | 'outcome' | 'major'>);

/** Something that a learner has done and that is not in the log yet. */
export type PendingEvent = EventBody | UnscheduledAnswer;

const unscheduledKinds: Readonly<Record<UnscheduledAnswer['kind'], true>> = {
  recallAnswered: true,
  itemAnswered: true,
  roundPredicted: true,
};

export const isUnscheduled = (event: PendingEvent): event is UnscheduledAnswer =>
  Object.hasOwn(unscheduledKinds, event.kind);
