import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';

/** The outcome of a command, as a sentence for the learner. */
export interface CommandOutcome {
  readonly isSuccess: boolean;
  /** True if the command succeeded, but the message also warns that something is missing. */
  readonly isPartial?: boolean;
  /** The message to show and announce. */
  readonly message: string;
}

interface OutcomeNoticeProps {
  readonly outcome: CommandOutcome | null;
  /** Details that follow the message. They aren't announced to screen readers, to keep the announcement short. */
  readonly children?: ComponentChildren;
  /** Buttons for what the learner can do next. */
  readonly actions?: ComponentChildren;
  readonly onDismiss?: (() => void) | undefined;
}

/** Shows the outcome of a command, and announces it to screen readers. */
export function OutcomeNotice({ outcome, children, actions, onDismiss }: OutcomeNoticeProps) {
  useEffect(() => {
    if (outcome) announce(outcome.message);
  }, [outcome]);
  return (
    outcome && (
      <Notice tone={outcome.isSuccess && !outcome.isPartial ? 'good' : 'bad'} actions={actions} onDismiss={onDismiss}>
        {outcome.message}
        {children}
      </Notice>
    )
  );
}
