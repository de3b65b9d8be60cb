/** A fault has one button, because it could hit many targets. The player taps a fault and then its target. */
import type { Handle } from '#simulation/simulator/board.ts';

export const FAULTS = {
  drop: { budget: 'drops', label: 'Drop a message', question: 'Drop which message?' },
  duplicate: { budget: 'duplicates', label: 'Duplicate a message', question: 'Duplicate which message?' },
  crash: { budget: 'crashes', label: 'Crash a machine', question: 'Crash which machine?' },
  pause: { budget: 'pauses', label: 'Pause a machine', question: 'Pause which machine?' },
  cut: { budget: 'cuts', label: 'Cut a link', question: 'Cut which link?' },
} as const;

export type Fault = keyof typeof FAULTS;

export const isFault = (kind: string | undefined): kind is Fault => kind !== undefined && kind in FAULTS;

export const ALL_FAULTS = Object.keys(FAULTS) as readonly Fault[];

export const faultsAmong = (handles: readonly Handle[]): readonly Fault[] =>
  ALL_FAULTS.filter((fault) => handles.some((handle) => handle.on !== 'board' && handle.kind === fault));
