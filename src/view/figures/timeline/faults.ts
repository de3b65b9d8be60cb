/** The faults share one row of the board, because each could hit many targets. The player taps a fault and then its target. */
import type { Handle } from '#simulator/board.ts';

export const FAULTS = {
  drop: { label: 'Lose a message', question: 'Which message gets lost?' },
  duplicate: { label: 'Deliver a copy', question: 'Which message is copied?' },
  crash: { label: 'Crash a machine', question: 'Which machine crashes?' },
  pause: { label: 'Pause a machine', question: 'Which machine pauses?' },
  cut: { label: 'Cut a link', question: 'Which link is cut?' },
} as const;

export type Fault = keyof typeof FAULTS;

export const isFault = (kind: string | undefined): kind is Fault => kind !== undefined && kind in FAULTS;

export const faultsAmong = (handles: readonly Handle[]): readonly Fault[] =>
  Object.keys(FAULTS)
    .filter(isFault)
    .filter((fault) => handles.some((handle) => handle.on !== 'board' && handle.kind === fault));
