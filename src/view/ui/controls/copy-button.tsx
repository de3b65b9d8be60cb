import { useEffect, useState } from 'preact/hooks';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Button, type ButtonProps } from './button.tsx';

interface CopyButtonProps extends Pick<ButtonProps, 'children' | 'variant' | 'isDisabled'> {
  /** Returns the text to copy. It's only called when the button is pressed. */
  readonly getText: () => string;
  /** The advice that screen readers announce if the browser blocks copying. */
  readonly failureHint?: string;
}

const CONFIRMATION_DURATION_MS = 3000;

/**
 * Copies text to the clipboard and shows the result in place of its label. A failure stays visible until the next
 * press.
 */
export function CopyButton({
  getText,
  failureHint = 'Select the text instead.',
  children,
  ...buttonProps
}: CopyButtonProps) {
  // Each press stores a new object rather than a boolean, so that a second press restarts the timer.
  const [outcome, setOutcome] = useState<{ readonly isCopied: boolean } | null>(null);
  useEffect(() => {
    const timer = outcome?.isCopied ? setTimeout(() => setOutcome(null), CONFIRMATION_DURATION_MS) : undefined;
    return () => clearTimeout(timer);
  }, [outcome]);
  const copy = async (): Promise<void> => {
    const isCopied = await copyToClipboard(getText());
    setOutcome({ isCopied });
    announce(isCopied ? 'Copied.' : `This browser doesn’t allow copying. ${failureHint}`);
  };
  return (
    <Button {...buttonProps} onClick={() => void copy()}>
      <span class={outcome ? 'hidden-text' : undefined}>{children}</span>
      {outcome && <span aria-hidden="true">{outcome.isCopied ? 'Copied' : 'Couldn’t copy'}</span>}
    </Button>
  );
}

/** Returns whether copying succeeded. The Clipboard API isn't available in old browsers or on pages without HTTPS. */
export async function copyToClipboard(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}
