const COMPOSITION_KEY_CODE = 229;

/** The props of a one-line field in which Enter goes on. `label` is what the on-screen keyboard writes on that key. */
export function enterKeyProps(label: 'go' | 'next' | 'done', goOn: (field: HTMLElement) => void) {
  return {
    enterkeyhint: label,
    onKeyDown: (event: KeyboardEvent): void => {
      // An input method uses Enter to choose a word. Safari ends the composition first, and only the key code tells.
      const isComposing = event.isComposing || event.keyCode === COMPOSITION_KEY_CODE;
      if (event.key !== 'Enter' || isComposing || !(event.target instanceof HTMLInputElement)) return;
      event.preventDefault();
      if (!event.repeat) goOn(event.target);
    },
  };
}

/** Moves the focus to the next field for longer text in the same form or fold. */
export function focusNextTextarea(field: HTMLElement): void {
  field.closest('form, details')?.querySelector('textarea')?.focus();
}
