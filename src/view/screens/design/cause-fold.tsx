import type { JSX } from 'preact';
import { Disclosure } from '#ui/controls/disclosure.tsx';
import { WithCode } from '#ui/text/with-code.tsx';
import { AlternativeList, COMPARED_WITH, type AlternativeListProps } from './alternative-list.tsx';
import { causingSettings } from './causing-settings.ts';
import { useFold } from './use-fold.ts';
import styles from './verdict.module.css';

/** Names the setting behind a risk. Better values are only inside the fold, where each has its price and its trap. */
export function CauseFold(props: AlternativeListProps): JSX.Element | null {
  const { design, setUp, report, risk } = props;
  const fold = useFold('cause');
  const cause = causingSettings(design.model, setUp.settings, report, risk);
  if (!cause && (report.combinations || report.hasFailed)) return null;
  // This keeps the room, so that the risks do not move away under a finger.
  if (!cause) return <p class={`quiet ${styles.cause}`}>Looking for the cause…</p>;
  const [first = '', ...others] = cause.lines;
  const summary = (
    <span>
      <span class={styles.assumption}>In the model, this comes {cause.isPartial && 'partly '}from</span>{' '}
      <strong>
        <WithCode text={first} />
      </strong>
      {others.length > 0 && `, and ${others.length} more`}
    </span>
  );
  return (
    <div class={styles.cause}>
      <Disclosure summary={summary} {...fold}>
        {fold.isOpen && (
          <div class={styles.compared}>
            {others.map((line) => (
              <strong key={line}>
                <WithCode text={line} />
              </strong>
            ))}
            <h3>{COMPARED_WITH}</h3>
            <AlternativeList {...props} />
          </div>
        )}
      </Disclosure>
    </div>
  );
}
