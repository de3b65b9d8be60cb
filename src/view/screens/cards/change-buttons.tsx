import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Button } from '#view/ui/controls/button.tsx';
import { moveFocus } from '#view/ui/layout/focus.ts';
import type { CardChange } from './card-changes.ts';

interface ChangeButtonsProps {
  readonly changes: readonly CardChange[];
  readonly onApply: (change: CardChange) => void;
}

/** A button for each change. One that cannot be undone asks first. */
export function ChangeButtons({ changes, onApply }: ChangeButtonsProps) {
  const [asked, setAsked] = useState<CardChange | null>(null);
  const warning = useRef<HTMLParagraphElement>(null);
  useLayoutEffect(() => moveFocus(warning.current, { scrolls: true }), [asked]);
  return (
    <>
      <div class="ways">
        {changes.map((change) => (
          <Button key={change.label} onClick={() => (change.warning ? setAsked(change) : onApply(change))}>
            {change.label}
          </Button>
        ))}
      </div>
      {asked && (
        <>
          <p ref={warning} tabIndex={-1}>
            {asked.warning}
          </p>
          <Button variant="go" onClick={() => onApply(asked)}>
            Yes, reset
          </Button>
        </>
      )}
    </>
  );
}
