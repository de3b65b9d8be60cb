/**
 * Each kind of fault has a single button, because it can have many targets. The player taps the fault, then the target.
 */
import type { MoveHandle } from '#simulation/simulator/board.ts';

/** For each fault: its key in `FaultBudget`, its button's label, and the prompt to pick a target. */
export const FAULT_BUTTONS = {
  drop: { budget: 'drops', label: 'Drop a message', question: 'Drop which message?' },
  duplicate: { budget: 'duplicates', label: 'Duplicate a message', question: 'Duplicate which message?' },
  crash: { budget: 'crashes', label: 'Crash a machine', question: 'Crash which machine?' },
  pause: { budget: 'pauses', label: 'Pause a machine', question: 'Pause which machine?' },
  cut: { budget: 'cuts', label: 'Cut a link', question: 'Cut which link?' },
} as const;

export type BoardFault = keyof typeof FAULT_BUTTONS;

export const isBoardFault = (kind: string | undefined): kind is BoardFault =>
  kind !== undefined && kind in FAULT_BUTTONS;

export const ALL_BOARD_FAULTS = Object.keys(FAULT_BUTTONS) as readonly BoardFault[];

/** Lists the kinds of fault that occur among the handles. */
export const listHandleFaults = (handles: readonly MoveHandle[]): readonly BoardFault[] =>
  ALL_BOARD_FAULTS.filter((fault) => handles.some((handle) => handle.on !== 'board' && handle.kind === fault));
