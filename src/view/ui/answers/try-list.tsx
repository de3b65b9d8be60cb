import type { ComponentChildren } from 'preact';
import { Icon } from '#ui/styles/icon.tsx';
import css from './try-list.module.css';

export interface TriedOption {
  readonly id: string;
  readonly text: ComponentChildren;
  /** Absent until the option has been judged. */
  readonly isRight?: boolean | undefined;
  /** Absent unless several options can be marked. */
  readonly isMarked?: boolean | undefined;
  /** Opens inside the option. */
  readonly reason?: ComponentChildren;
}

interface TryListProps {
  readonly options: readonly TriedOption[];
  /** Absent once the question is closed. */
  readonly onTap: ((id: string) => void) | undefined;
  /** Whether the digits choose an option, which a keyboard's user is then shown. */
  readonly hasKeys?: boolean;
}

/** The answers to a question that is not scored. One tap tries an answer, and a wrong one leaves the others open. */
export function TryList({ options, onTap, hasKeys = false }: TryListProps) {
  return (
    <div class={css.options} role="group" aria-label="Your answer">
      {options.map(({ id, text, isRight, isMarked, reason }, index) => (
        <div key={id} class={css.option} data-right={isRight} data-option>
          <button type="button" data-print="yes" disabled={!onTap} aria-pressed={isMarked} onClick={() => onTap?.(id)}>
            {isMarked !== undefined && <span class={css.box}>{isMarked && <Icon name="check" />}</span>}
            <span class={css.text}>
              {isRight !== undefined && <span class="hidden-text">{isRight ? 'Correct: ' : 'Wrong: '}</span>}
              {text}
            </span>
            <span class={css.mark} aria-hidden="true">
              {isRight !== undefined && <Icon name={isRight ? 'check' : 'cross'} />}
              {isRight === undefined && onTap && hasKeys && <kbd class="key">{index + 1}</kbd>}
            </span>
          </button>
          {reason && <div class={css.reason}>{reason}</div>}
        </div>
      ))}
    </div>
  );
}
