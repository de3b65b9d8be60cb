import type { VNode } from 'preact';
import { ConfirmDialog } from '#view/ui/controls/confirm-dialog.tsx';
import type { AttemptModel } from './attempt-model.ts';

/** Asks before a new attempt replaces an unfinished one, because an abandoned attempt can't be resumed. */
export function NewAttemptDialog({ model }: { readonly model: AttemptModel }): VNode | null {
  const attempt = model.attemptToAbandon.value;
  if (!attempt) return null;
  const close = (): void => {
    model.attemptToAbandon.value = null;
  };
  const startAgain = (): void => {
    close();
    model.begin();
  };
  return (
    <ConfirmDialog
      title="Start a new attempt?"
      action="Start again"
      variant="plain"
      onConfirm={startAgain}
      onClose={close}
    >
      <p>
        You’ve answered {attempt.answers.length} of {attempt.items.length} questions in your unfinished attempt
        {model.state.value.assessment.kind === 'check' && ', and you can still pass it'}. If you start again, you can’t
        go back to it.
      </p>
    </ConfirmDialog>
  );
}
