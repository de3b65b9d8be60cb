import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Button } from '#view/ui/controls/button.tsx';

interface FileButtonProps {
  readonly children: ComponentChildren;
  readonly isDisabled: boolean;
  /** Lets the learner choose several files, which are passed to `onChoose` as `allFiles`. */
  readonly isMultiple?: boolean;
  readonly isPrimary?: boolean;
  readonly onChoose: (file: File, allFiles: readonly File[]) => void;
}

/**
 * Opens the system's file picker. The native file input can't be styled, so it stays hidden. It accepts any file type,
 * because phones grey out a backup if they don't recognise its extension.
 */
export function FileButton({ children, isDisabled, isMultiple = false, isPrimary, onChoose }: FileButtonProps) {
  const inputRef = useRef<HTMLInputElement>(null);
  // The picker only opens in response to a real tap, so a tap on the prerendered page can't be replayed later. The
  // button is therefore disabled until it's mounted.
  const [isMounted, setMounted] = useState(false);
  useLayoutEffect(() => setMounted(true), []);
  const handleChange = (input: HTMLInputElement) => {
    const files = Array.from(input.files ?? []);
    if (files[0]) onChoose(files[0], files);
    // Reset the input, or choosing the same file again wouldn't fire a change event.
    input.value = '';
  };
  return (
    <>
      <Button
        {...(isPrimary && { variant: 'go' })}
        isDisabled={isDisabled || !isMounted}
        onClick={() => inputRef.current?.click()}
      >
        {children}
      </Button>
      <input
        type="file"
        hidden
        multiple={isMultiple}
        ref={inputRef}
        onChange={(event) => handleChange(event.currentTarget)}
      />
    </>
  );
}
