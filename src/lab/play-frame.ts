/** How far a run that is playing moves on in one frame of the screen. */
import type { WhatIf } from '#content/what-if.ts';
import type { LabSetUp } from './lab-set-up.ts';
import type { StartedRun } from './start-run.ts';

/** At normal speed a message travels for this long, whatever the units of its protocol are. */
const MESSAGE_MS = 60;
const SLOWER = 4;
/** A question is played within this time. */
const QUESTION_MS = 5_000;
/** A tab that slept does not catch up. */
const LONGEST_FRAME_MS = 50;

export interface Frame {
  readonly elapsedMs: number;
  /** Whether this frame has used up its share of time. */
  readonly isLate: () => boolean;
}

/** Plays the run, and returns whether it should stop, because it has ended or has just broken a rule. */
export function playRun({ run, setUp }: StartedRun, frame: Frame, isSlow: boolean): boolean {
  const hadBroken = run.violation() !== null;
  const pace = paceOf(setUp) / (isSlow ? SLOWER : 1);
  run.advance(run.now() + playedMs(frame) * pace, () => !frame.isLate());
  return run.hasEnded() || (!hadBroken && run.violation() !== null);
}

/** Plays the answer to a question, and returns whether it has reached its end. */
export function playAnswer({ run }: StartedRun, frame: Frame, whatIf: Pick<WhatIf, 'from' | 'until'>): boolean {
  const pace = (whatIf.until - whatIf.from) / QUESTION_MS;
  const until = Math.min(run.now() + playedMs(frame) * pace, whatIf.until);
  return run.advance(until, () => !frame.isLate()) && until === whatIf.until;
}

const playedMs = ({ elapsedMs }: Frame): number => Math.min(elapsedMs, LONGEST_FRAME_MS);

/** Units of virtual time that pass in a millisecond at normal speed. */
function paceOf({ timed }: LabSetUp): number {
  const [least, most] = timed.link.latency;
  return Math.max(0.001, (least + most) / 2) / MESSAGE_MS;
}
