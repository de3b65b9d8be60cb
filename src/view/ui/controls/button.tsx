import type { ComponentChildren, Ref } from 'preact';
import { classNames } from '#view/ui/styles/class-names.ts';
import styles from './button.module.css';

export interface ButtonProps {
  readonly children: ComponentChildren;
  /** `go` is the screen's main action; there is at most one, and Enter presses it. */
  readonly variant?: 'plain' | 'go' | 'quiet';
  /** Turns the button into a link to this address, which must include the app's base path. */
  readonly href?: string | undefined;
  /** The link opens its page as the learner left it, like the header's arrow. */
  readonly returns?: true;
  readonly onClick?: ((event: MouseEvent) => void) | undefined;
  readonly type?: 'button' | 'submit';
  /** The button does nothing at present. It keeps the focus, which the attribute `disabled` would take away. */
  readonly isDisabled?: boolean;
  /** Whether a toggle button is on. Other buttons leave this out. */
  readonly isPressed?: boolean | undefined;
  readonly describedBy?: string | undefined;
  /** The key in the format of `aria-keyshortcuts`: "1", "Control+Z". */
  readonly shortcut?: string | undefined;
  readonly elementRef?: Ref<HTMLElement>;
}

export function Button({ children, variant = 'plain', href, elementRef, ...rest }: ButtonProps) {
  const look = classNames(styles.button, styles[variant]);
  const isPrimary = variant === 'go' || undefined;
  if (href !== undefined) {
    return (
      <a
        class={look}
        href={href}
        data-print="no"
        data-primary={isPrimary}
        data-returns={rest.returns}
        onClick={rest.onClick}
        aria-describedby={rest.describedBy}
        ref={elementRef as Ref<HTMLAnchorElement>}
      >
        {children}
      </a>
    );
  }
  return (
    <button
      class={look}
      type={rest.type ?? 'button'}
      data-primary={isPrimary}
      onClick={clickUnlessDisabled(rest)}
      aria-disabled={rest.isDisabled ? 'true' : undefined}
      aria-pressed={rest.isPressed}
      aria-describedby={rest.describedBy}
      aria-keyshortcuts={rest.shortcut}
      ref={elementRef as Ref<HTMLButtonElement>}
    >
      {children}
    </button>
  );
}

/** Returns a click handler that does nothing while the button is off, and keeps it from submitting its form. */
export function clickUnlessDisabled({ isDisabled, onClick }: Pick<ButtonProps, 'isDisabled' | 'onClick'>) {
  return (event: MouseEvent) => {
    if (isDisabled) event.preventDefault();
    else onClick?.(event);
  };
}
