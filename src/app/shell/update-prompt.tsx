import { useEffect, useState } from 'preact/hooks';
import { Button } from '#view/ui/controls/button.tsx';
import { IconButton } from '#view/ui/controls/icon-button.tsx';
import { moveFocus } from '#view/ui/layout/focus.ts';
import type { AppUpdates } from '#app/navigation/app-navigation.ts';
import styles from './update-prompt.module.css';

const messages = {
  offered: 'New version ready',
  switching: 'Switching to the new version…',
  slow: 'This is taking longer than usual. You can keep studying, because the update never interrupts a card, a check or a puzzle.',
  wouldLose:
    'Your last answers couldn’t be saved because this device is out of space. Reloading would lose them. Free up some space and try again.',
} as const;

const buttonLabels = { offered: 'Update now', switching: 'Updating…', slow: 'Updating…', wouldLose: 'Try again' };

const SLOW_UPDATE_MS = 8_000;

/**
 * Tells the learner that a new version is ready, and lets them decide when to reload. It can be closed, because it may
 * cover what they're reading. It then reappears after their next activity, such as a review or a check.
 */
export function UpdatePrompt({ updates }: { readonly updates: Pick<AppUpdates, 'apply' | 'applyAnyway'> }) {
  const [step, setStep] = useState<keyof typeof messages>('offered');
  const [isClosed, setClosed] = useState(false);
  useEffect(() => {
    const timer = step === 'switching' ? setTimeout(() => setStep('slow'), SLOW_UPDATE_MS) : undefined;
    return () => clearTimeout(timer);
  }, [step]);
  const accept = async (apply: AppUpdates['apply']): Promise<void> => {
    setStep('switching');
    const outcome = await apply();
    if (outcome !== 'reloading') setStep(outcome === 'postponed' ? 'offered' : outcome);
  };
  const close = (): void => {
    setClosed(true);
    moveFocus(document.querySelector<HTMLElement>('main h1'));
  };
  const isSwitching = step === 'switching' || step === 'slow';
  if (isClosed) return null;
  return (
    <aside class={styles.prompt} aria-label="New version" data-update-step={step}>
      <span role="status">{messages[step]}</span>
      {step === 'wouldLose' && <Button onClick={() => void accept(updates.applyAnyway)}>Reload and lose them</Button>}
      <Button variant="go" isDisabled={isSwitching} onClick={() => void accept(updates.apply)}>
        {buttonLabels[step]}
      </Button>
      {step === 'offered' && <IconButton icon="cross" label="Update later" onClick={close} />}
    </aside>
  );
}
