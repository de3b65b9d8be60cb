/** The `keyCode` of a key press that an input method editor (IME) is handling. */
const COMPOSITION_KEY_CODE = 229;

/**
 * Returns the props for a single-line field in which Enter calls `onEnter`. `label` is what the on-screen keyboard
 * shows on that key.
 */
export function enterKeyProps(label: 'go' | 'next' | 'done', onEnter: (field: HTMLElement) => void) {
  return {
    enterkeyhint: label,
    onKeyDown: (event: KeyboardEvent): void => {
      // An IME uses Enter to confirm a word. Safari ends the composition first, so only the key code reveals it.
      const isComposing = event.isComposing || event.keyCode === COMPOSITION_KEY_CODE;
      if (event.key !== 'Enter' || isComposing || !(event.target instanceof HTMLInputElement)) return;
      event.preventDefault();
      if (!event.repeat) onEnter(event.target);
    },
  };
}

/** Moves the focus to the first textarea in the same form or disclosure. */
export function focusNextTextarea(field: HTMLElement): void {
  field.closest('form, details')?.querySelector('textarea')?.focus();
}
