/** A move that mattered, with its cause. Heartbeats and other moves that change nothing are no events. */
export interface LabEvent {
  readonly kind: 'takesCharge' | 'losesCharge' | 'change' | 'loss' | 'fault' | 'repair';
  /** One or two whole sentences. */
  readonly text: string;
  /** Set for what tends to happen again and again, such as a vote or a retry. It is not told again right away. */
  readonly topic?: string;
}
