import { confidences, type Confidence } from '#assessment/response.ts';
import { Button } from '#ui/controls/button.tsx';
import { moveFocus } from '#ui/layout/focus.ts';
import { Foot } from '#ui/layout/foot.tsx';
import { confidenceWords } from './confidence-words.ts';
import styles from './how-sure.module.css';

interface HowSureProps {
  /** What the learner has to do: first to answer, and then to say how sure the answer is. */
  readonly label: string;
  /** Whether there is no answer yet that the learner could be sure of. */
  readonly isOff: boolean;
  /** Whether to show the keys that choose an option, which only work if the screen listens to them. */
  readonly hasKeys?: boolean;
  readonly onChoose: (confidence: Confidence) => void;
}

const LABEL_ID = 'how-sure';

/** Leads from a typed answer to the buttons, which also closes the on-screen keyboard. */
export const focusHowSure = (): void => moveFocus(document.getElementById(LABEL_ID));

/** Asks "How sure are you?" below a question. Tapping one of the options also submits the answer. */
export function HowSure({ label, isOff, hasKeys = false, onChoose }: HowSureProps) {
  return (
    <Foot isInline>
      <div class={`stack ${styles.howSure}`} role="group" aria-labelledby={LABEL_ID}>
        <p class="quiet" id={LABEL_ID}>
          {label}
        </p>
        <div class={styles.confidences}>
          {confidences.map((confidence) => {
            const key = hasKeys ? confidence.charAt(0).toUpperCase() : undefined;
            return (
              <Button key={confidence} isOff={isOff} shortcut={key} onClick={() => onChoose(confidence)}>
                {confidenceWords[confidence]}
                {key && (
                  <kbd class="key" data-off={isOff || undefined} aria-hidden="true">
                    {key}
                  </kbd>
                )}
              </Button>
            );
          })}
        </div>
      </div>
    </Foot>
  );
}
