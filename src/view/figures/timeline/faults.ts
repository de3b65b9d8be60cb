/** The faults share one row of the board, because each could hit many targets. The player taps a fault and then its target. */
import type { Handle } from '#simulator/board.ts';

export const FAULTS = {
  drop: { budget: 'drops', label: 'Lose a message', question: 'Which message gets lost?' },
  duplicate: { budget: 'duplicates', label: 'Deliver a copy', question: 'Which message is copied?' },
  crash: { budget: 'crashes', label: 'Crash a machine', question: 'Which machine crashes?' },
  pause: { budget: 'pauses', label: 'Pause a machine', question: 'Which machine pauses?' },
  cut: { budget: 'cuts', label: 'Cut a link', question: 'Which link is cut?' },
} as const;

export type Fault = keyof typeof FAULTS;

export const isFault = (kind: string | undefined): kind is Fault => kind !== undefined && kind in FAULTS;

export const ALL_FAULTS = Object.keys(FAULTS) as readonly Fault[];

export const faultsAmong = (handles: readonly Handle[]): readonly Fault[] =>
  ALL_FAULTS.filter((fault) => handles.some((handle) => handle.on !== 'board' && handle.kind === fault));
