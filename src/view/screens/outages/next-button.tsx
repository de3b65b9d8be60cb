import type { VNode } from 'preact';
import { Button } from '#view/ui/controls/button.tsx';
import { useShortcuts } from '#view/ui/controls/shortcuts.ts';

/** Advances to an outage's next step. Space does the same, as it does in a lesson. */
export function NextButton({
  label = 'Next',
  onNext,
}: {
  readonly label?: string;
  readonly onNext: () => void;
}): VNode {
  useShortcuts({ ' ': onNext });
  return (
    <Button variant="go" onClick={onNext}>
      {label}
    </Button>
  );
}
