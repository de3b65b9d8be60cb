import type { VNode } from 'preact';
import type { RecordedStep } from '#content/figures/record.ts';
import { addScratchTargets } from './scratch-targets.ts';
import styles from './transcript.module.css';
import { TranscriptStep } from './transcript-step.tsx';

interface TranscriptProps {
  readonly steps: readonly RecordedStep[];
  /** The index of the first step to show. A question can split a transcript into two ranges. */
  readonly from?: number;
  /** The index after the last step to show. */
  readonly until?: number | undefined;
}

/** Shows what was typed on real servers and how they responded, like a terminal. */
export const Transcript = ({ steps, from = 0, until }: TranscriptProps): VNode => (
  <ol class={`terminal ${styles.steps}`}>
    {steps.slice(from, until).map((step, index) => (
      <TranscriptStep
        key={index}
        step={step}
        shownCommand={addScratchTargets(step, steps)}
        isSilent={isSilentCommand(steps, from + index)}
      />
    ))}
  </ol>
);

/**
 * Whether a step is a command that printed nothing. Delayed output would be in the same client's next step, which then
 * has no command of its own.
 */
function isSilentCommand(steps: readonly RecordedStep[], index: number): boolean {
  const step = steps[index];
  if (step?.command === undefined || step.output?.length) return false;
  const nextClientStep = steps.slice(index + 1).find(({ who, event }) => who === step.who && event === undefined);
  return nextClientStep === undefined || nextClientStep.command !== undefined;
}
