import type { JSX } from 'preact';
import { Disclosure } from '#ui/controls/disclosure.tsx';
import { WithCode } from '#ui/text/with-code.tsx';
import { AlternativeList, COMPARED_WITH, type AlternativeListProps } from './alternative-list.tsx';
import { causingSettings, type Cause } from './causing-settings.ts';
import { useFold } from './use-fold.ts';
import styles from './verdict.module.css';

/** More would push the risks off a phone's screen. */
const MOST_NAMED = 2;

/** Names the setting behind a risk. Better values are only inside the fold, where each has its price and its trap. */
export function CauseFold(props: AlternativeListProps): JSX.Element | null {
  const { design, setUp, report, risk } = props;
  const fold = useFold('cause');
  const cause = causingSettings(design.model, setUp.settings, report, risk);
  if (!cause && (report.combinations || report.hasFailed)) return null;
  // This keeps the room, so that the risks do not move away under a finger.
  if (!cause) return <p class={`quiet ${styles.cause}`}>Looking for the cause…</p>;
  const { lines } = cause;
  const others = lines.slice(MOST_NAMED);
  const summary = (
    <span>
      <span class={styles.assumption}>{leadOf(cause)}</span>
      {lines.slice(0, MOST_NAMED).map(named)}
    </span>
  );
  return (
    <div class={styles.cause}>
      <Disclosure summary={summary} {...fold}>
        {fold.isOpen && (
          <div class={styles.compared}>
            {others.map(named)}
            <h3>{COMPARED_WITH}</h3>
            <AlternativeList {...props} risk={{ question: risk.question }} />
          </div>
        )}
      </Disclosure>
    </div>
  );
}

const named = (line: string): JSX.Element => (
  <strong key={line} class={styles.setting}>
    {' '}
    <WithCode text={line} />
  </strong>
);

/** Of several settings, one may only make up for the price of another, so they are not all called causes. */
function leadOf({ lines, isPartial }: Cause): string {
  if (lines.length === 1) return `The model ${isPartial ? 'partly ' : ''}blames this setting:`;
  const more = lines.length - MOST_NAMED;
  return `The model does better if these ${more > 0 ? `and ${more} more ` : ''}change:`;
}
