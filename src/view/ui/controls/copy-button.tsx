import { useEffect, useState } from 'preact/hooks';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Button, type ButtonProps } from './button.tsx';

interface CopyButtonProps extends Pick<ButtonProps, 'children' | 'variant' | 'isDisabled'> {
  /** Is only called when the button is pressed. */
  readonly text: () => string;
  /** What a listener is told to do if the browser refuses. */
  readonly failureHint?: string;
}

const COPIED_MS = 3000;

/** Copies a text, and says in place of its label whether that has worked. A refusal stays until the next press. */
export function CopyButton({ text, failureHint = 'Select the text instead.', children, ...button }: CopyButtonProps) {
  const [outcome, setOutcome] = useState<{ readonly isCopied: boolean } | null>(null);
  useEffect(() => {
    const timer = outcome?.isCopied ? setTimeout(() => setOutcome(null), COPIED_MS) : undefined;
    return () => clearTimeout(timer);
  }, [outcome]);
  const copy = async (): Promise<void> => {
    const isCopied = await copyToClipboard(text());
    setOutcome({ isCopied });
    announce(isCopied ? 'Copied.' : `This browser doesn’t allow copying. ${failureHint}`);
  };
  return (
    <Button {...button} onClick={() => void copy()}>
      <span class={outcome ? 'hidden-text' : undefined}>{children}</span>
      {outcome && <span aria-hidden="true">{outcome.isCopied ? 'Copied' : 'Couldn’t copy'}</span>}
    </Button>
  );
}

/** Returns whether it worked. Old browsers have no clipboard, and neither have pages without HTTPS. */
export async function copyToClipboard(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}
