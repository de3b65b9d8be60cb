import type { RefObject } from 'preact';
import { useRef } from 'preact/hooks';
import { shortcutsEnabled } from '#view/ui/controls/shortcuts-enabled.ts';
import { useShortcuts } from '#view/ui/controls/shortcuts.ts';
import styles from './filter-field.module.css';

interface FilterFieldProps {
  readonly label: string;
  readonly value: string;
  readonly onInput: (value: string) => void;
  /** The number of matches, such as "12 of 89". It isn't a live region, so the screen has to announce it. */
  readonly count?: string | undefined;
  /** Shows the label as the field's placeholder, which saves a line. */
  readonly isCompact?: boolean;
  readonly elementRef?: RefObject<HTMLInputElement | null>;
}

/** A search field that filters as the learner types. Pressing "/" moves the focus to it. */
export function FilterField({ label, value, onInput, count, isCompact, elementRef }: FilterFieldProps) {
  const localRef = useRef<HTMLInputElement>(null);
  const inputRef = elementRef ?? localRef;
  useShortcuts({
    '/': () => {
      inputRef.current?.focus();
      inputRef.current?.select();
    },
  });
  return (
    <form
      class={styles.find}
      role="search"
      data-compact={isCompact}
      data-print="no"
      onSubmit={(event) => event.preventDefault()}
    >
      <label class={styles.label}>
        <span class={isCompact ? 'hidden-text' : undefined}>{label}</span>
        <input
          ref={inputRef}
          class={styles.input}
          type="search"
          placeholder={isCompact ? label : undefined}
          value={value}
          autocomplete="off"
          autocapitalize="none"
          spellcheck={false}
          enterkeyhint="search"
          aria-keyshortcuts="/"
          onInput={(event) => onInput(event.currentTarget.value)}
        />
      </label>
      <p class={styles.count}>{count ?? (shortcutsEnabled.value && <kbd class="key">/</kbd>)}</p>
    </form>
  );
}
