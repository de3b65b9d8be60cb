import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Button } from '#view/ui/controls/button.tsx';

interface FileButtonProps {
  readonly children: ComponentChildren;
  readonly isDisabled: boolean;
  /** Lets the learner choose several files, which `all` then has. */
  readonly isMultiple?: boolean;
  readonly isPrimary?: boolean;
  readonly onChoose: (file: File, all: readonly File[]) => void;
}

/**
 * Opens the system's file picker. The browser's own file field cannot be styled, so it stays hidden. It accepts every
 * type of file, because phones grey out a backup if they do not know its extension.
 */
export function FileButton({ children, isDisabled, isMultiple = false, isPrimary, onChoose }: FileButtonProps) {
  const field = useRef<HTMLInputElement>(null);
  // Only a tap itself may open the picker, so a prerendered page cannot keep the tap until the app has started.
  const [isStarted, setStarted] = useState(false);
  useLayoutEffect(() => setStarted(true), []);
  const choose = (input: HTMLInputElement) => {
    const all = Array.from(input.files ?? []);
    if (all[0]) onChoose(all[0], all);
    // Otherwise, there would be no event when the learner chooses the same file again.
    input.value = '';
  };
  return (
    <>
      <Button
        {...(isPrimary && { variant: 'go' })}
        isDisabled={isDisabled || !isStarted}
        onClick={() => field.current?.click()}
      >
        {children}
      </Button>
      <input type="file" hidden multiple={isMultiple} ref={field} onChange={(event) => choose(event.currentTarget)} />
    </>
  );
}
