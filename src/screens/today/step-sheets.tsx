import { href } from '#services/device/navigation-service.ts';
import { Button } from '#ui/controls/button.tsx';
import { Icon } from '#ui/styles/icon.tsx';
import { Rail } from '#ui/charts/rail.tsx';
import { Sheet } from '#ui/layout/sheet.tsx';
import styles from './returning.module.css';
import { bestWords, otherWords } from './step-words.ts';
import type { Day } from './today-model.ts';

/** The best next step with its reason, and the only large button of the page. */
export function BestStepSheet({ day }: { readonly day: Day }) {
  const { hue, kicker, title, reason, read, action, otherAction } = bestWords(day);
  return (
    <Sheet as="section" tone="wash" hue={hue}>
      <p class="kicker">{kicker}</p>
      <h2>{title}</h2>
      <p class={styles.reason}>{reason}</p>
      {read !== undefined && <Rail value={read} label="Progress in this section" />}
      {action && (
        <div class={`ways ${styles.actions}`}>
          <Button variant="go" href={href(action[1])}>
            {action[0]}
          </Button>
          {otherAction && <Button href={href(otherAction[1])}>{otherAction[0]}</Button>}
        </div>
      )}
    </Sheet>
  );
}

/** Acknowledges a finished review, before the page suggests anything else. */
export function CardsDone({ day: { queue, days, today } }: { readonly day: Day }) {
  if (queue?.entries.length !== 0 || !days.some(({ day, graded }) => day === today && graded > 0)) return null;
  return (
    <p class={styles.done}>
      <Icon name="check" />
      Today’s cards are done
    </p>
  );
}

export function OtherSteps({ day }: { readonly day: Day }) {
  const steps = otherWords(day);
  if (steps.length === 0) return null;
  return (
    <ul class="lines box" aria-label="Other steps">
      {steps.map(({ hue, kicker, title, action }, index) => (
        <li key={title} class={styles.other} data-hue={hue}>
          <div class="stack tight" id={`step-${index}`}>
            <p class="kicker">{kicker}</p>
            <h2>{title}</h2>
          </div>
          {action && (
            <Button href={href(action[1])} describedBy={`step-${index}`}>
              {action[0]}
            </Button>
          )}
        </li>
      ))}
    </ul>
  );
}
