import type { VNode } from 'preact';
import { Button } from '#view/ui/controls/button.tsx';
import { useShortcuts } from '#view/ui/controls/shortcuts.ts';

/** Continues an outage, also with Space, as in a lesson. */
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
