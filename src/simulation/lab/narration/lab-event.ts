/** A significant move and its cause. Heartbeats and other moves that change nothing aren't events. */
export interface LabEvent {
  readonly kind: 'takesCharge' | 'losesCharge' | 'change' | 'loss' | 'fault' | 'repair';
  /** One or two complete sentences. */
  readonly text: string;
  /** Set for events that tend to recur, such as a vote or a retry. A recently narrated topic isn't narrated again. */
  readonly topic?: string;
}
