import type { JSX } from 'preact';
import { counted } from '#base/counted.ts';
import { Disclosure } from '#ui/controls/disclosure.tsx';
import { WithCode } from '#ui/text/with-code.tsx';
import { AlternativeList, COMPARED_WITH, type AlternativeListProps } from './alternative-list.tsx';
import { causingSettings } from './causing-settings.ts';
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
  const { lines, isPartial } = cause;
  const others = lines.slice(MOST_NAMED);
  const summary = (
    <span>
      <span class={styles.assumption}>
        The model {isPartial && 'partly '}blames {counted(lines.length, 'setting')}
        {others.length > 0 && ', including'}:
      </span>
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
            <AlternativeList {...props} />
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
