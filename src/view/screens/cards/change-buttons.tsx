import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Button } from '#view/ui/controls/button.tsx';
import { moveFocus } from '#view/ui/layout/focus.ts';
import type { CardChange } from './card-changes.ts';

interface ChangeButtonsProps {
  readonly changes: readonly CardChange[];
  readonly onApply: (change: CardChange) => void;
}

/**
 * Shows a button for each change. A change that has a warning asks for confirmation first. Only Reset has one, which is
 * why the confirm button says "Yes, reset".
 */
export function ChangeButtons({ changes, onApply }: ChangeButtonsProps) {
  const [pendingChange, setPendingChange] = useState<CardChange | null>(null);
  const warningRef = useRef<HTMLParagraphElement>(null);
  useLayoutEffect(() => moveFocus(warningRef.current, { scrolls: true }), [pendingChange]);
  return (
    <>
      <div class="ways">
        {changes.map((change) => (
          <Button key={change.label} onClick={() => (change.warning ? setPendingChange(change) : onApply(change))}>
            {change.label}
          </Button>
        ))}
      </div>
      {pendingChange && (
        <>
          <p ref={warningRef} tabIndex={-1}>
            {pendingChange.warning}
          </p>
          <Button variant="go" onClick={() => onApply(pendingChange)}>
            Yes, reset
          </Button>
        </>
      )}
    </>
  );
}
