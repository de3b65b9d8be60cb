import type { VNode } from 'preact';
import { confidences, type Confidence } from '#study/assessment/response.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { KeyHint } from '#view/ui/controls/key-hint.tsx';
import { shortcutsEnabled } from '#view/ui/controls/shortcuts-enabled.ts';
import { useShortcuts } from '#view/ui/controls/shortcuts.ts';
import { moveFocus } from '#view/ui/layout/focus.ts';
import { Footer } from '#view/ui/layout/footer.tsx';
import { confidenceLabels } from './confidence-labels.ts';
import styles from './confidence-buttons.module.css';

interface ConfidenceButtonsProps {
  /** True until there's an answer to submit. */
  readonly isDisabled: boolean;
  readonly onChoose: (confidence: Confidence) => void;
}

const LABEL_ID = 'how-sure';

/** Moves the focus from the answer to the buttons, which also closes the on-screen keyboard. */
export function focusConfidenceButtons(): void {
  const label = document.getElementById(LABEL_ID);
  moveFocus(label);
  label?.parentElement?.scrollIntoView({ block: 'nearest' });
}

/**
 * Asks "How sure are you?" below a question. Pressing a button, or the key for its first letter, submits the answer.
 * Enter only moves the focus here.
 */
export function ConfidenceButtons({ isDisabled, onChoose }: ConfidenceButtonsProps): VNode {
  const letterShortcuts = Object.fromEntries(
    confidences.map((confidence) => [confidence.charAt(0), () => onChoose(confidence)]),
  );
  useShortcuts(isDisabled ? {} : { ...letterShortcuts, Enter: focusConfidenceButtons });
  return (
    <Footer isInline>
      <div class={`stack ${styles.howSure}`} role="group" aria-labelledby={LABEL_ID}>
        <p class="quiet" id={LABEL_ID}>
          {isDisabled ? 'Answer, then say how sure you are.' : 'How sure are you? Tap to submit.'}
        </p>
        <div class={styles.confidences}>
          {confidences.map((confidence) => {
            const key = confidence.charAt(0).toUpperCase();
            return (
              <Button
                key={confidence}
                isDisabled={isDisabled}
                shortcut={shortcutsEnabled.value ? key : undefined}
                onClick={() => onChoose(confidence)}
              >
                {confidenceLabels[confidence]}
                <KeyHint name={key} />
              </Button>
            );
          })}
        </div>
      </div>
    </Footer>
  );
}
