/**
 * The narration of a significant move, including why it happened. Heartbeats and other moves that change nothing aren't
 * events.
 */
export interface LabEvent {
  /**
   * `takesCharge` and `losesCharge` are about leadership, and `loss` is a lost message. A `fault` is a crash, pause or
   * cut, which a `repair` undoes. Anything else is a `change`.
   */
  readonly kind: 'takesCharge' | 'losesCharge' | 'change' | 'loss' | 'fault' | 'repair';
  /** One or two complete sentences. */
  readonly text: string;
  /** Set for events that tend to recur, such as a vote or a retry. A recently narrated topic isn't narrated again. */
  readonly topic?: string;
}
