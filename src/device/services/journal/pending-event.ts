import type { UngradedAnswer } from '#study/progress/course/attempt-steps.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import type { Grade } from '#study/scheduling/memory.ts';

type EventBodyOfKind<Kind extends EventBody['kind']> = Extract<EventBody, { readonly kind: Kind }>;

/**
 * An answer that also grades a card. Its event has to include the card's next due day, which depends on the card's
 * memory state, so that's computed when the answer is written to the log (see `complete-event.ts`).
 */
type UnscheduledAnswer =
  /** A recall prompt at the end of a section. */
  | {
      readonly kind: 'recallAnswered';
      readonly card: string;
      /** The card's major revision. */
      readonly major: number;
      readonly grade: Grade;
      readonly elapsedMs: number;
    }
  /** An answer in a check, a quiz or the exam. */
  | UngradedAnswer
  /** A prediction before a round of a puzzle. */
  | ({ readonly kind: 'roundPredicted' } & Omit<EventBodyOfKind<'puzzlePredicted'>, 'kind' | 'outcome' | 'major'>);

/** A learner's action that isn't in the log yet. */
export type PendingEvent = EventBody | UnscheduledAnswer;

/** An answer that can't be written without reading the log, because it grades a card or the log may refuse it. */
export type DependentAnswer = UnscheduledAnswer | EventBodyOfKind<'caseAnswered' | 'explanationGraded'>;

const dependentKinds: Readonly<Record<DependentAnswer['kind'], true>> = {
  recallAnswered: true,
  itemAnswered: true,
  quizItemAnswered: true,
  roundPredicted: true,
  caseAnswered: true,
  explanationGraded: true,
};

export const isDependent = (event: PendingEvent): event is DependentAnswer => Object.hasOwn(dependentKinds, event.kind);
