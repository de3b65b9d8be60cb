import type { ComponentChildren, Ref } from 'preact';
import { classNames } from '#view/ui/styles/class-names.ts';
import styles from './button.module.css';

export interface ButtonProps {
  readonly children: ComponentChildren;
  /** `go` is the screen's primary action. There's at most one, and Enter presses it. */
  readonly variant?: 'plain' | 'go' | 'quiet';
  /** Turns the button into a link to this URL, which must include the app's base path. A link ignores `isDisabled`. */
  readonly href?: string | undefined;
  /** Makes the link reopen its page as the learner left it, like the header's back arrow. */
  readonly returns?: true;
  readonly onClick?: ((event: MouseEvent) => void) | undefined;
  readonly type?: 'button' | 'submit';
  /** Disables the button with `aria-disabled`, because the `disabled` attribute would make it lose the focus. */
  readonly isDisabled?: boolean;
  /** Whether a toggle button is on. Omit this for other buttons. */
  readonly isPressed?: boolean | undefined;
  readonly describedBy?: string | undefined;
  /** The shortcut in `aria-keyshortcuts` format, such as "1" or "Control+Z". */
  readonly shortcut?: string | undefined;
  readonly elementRef?: Ref<HTMLElement>;
}

export function Button({ children, variant = 'plain', href, elementRef, ...rest }: ButtonProps) {
  const className = classNames(styles.button, styles[variant]);
  const isPrimary = variant === 'go' || undefined;
  if (href !== undefined) {
    return (
      <a
        class={className}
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
      class={className}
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

/**
 * Returns a click handler that ignores clicks while the button is disabled, and stops them from submitting its form.
 */
export function clickUnlessDisabled({ isDisabled, onClick }: Pick<ButtonProps, 'isDisabled' | 'onClick'>) {
  return (event: MouseEvent) => {
    if (isDisabled) event.preventDefault();
    else onClick?.(event);
  };
}
