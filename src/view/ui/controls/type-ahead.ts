import type { RefObject } from 'preact';
import { useContext, useLayoutEffect } from 'preact/hooks';
import { isKeyNeededByControl } from './key-owner.ts';
import { isShortcutCandidate, ShortcutsActiveContext } from './shortcuts.ts';

/**
 * Sends typing to a field that doesn't have the focus yet, instead of to the screen's shortcuts. The field isn't simply
 * focused when it appears, because a screen reader would skip its question, and a phone would open its keyboard.
 */
export function useTypeAhead(fieldRef: RefObject<HTMLTextAreaElement | null>, isEnabled = true): void {
  const isActive = useContext(ShortcutsActiveContext) && isEnabled;
  useLayoutEffect(() => {
    if (!isActive) return undefined;
    const handleKeyDown = (event: KeyboardEvent): void => {
      const field = fieldRef.current;
      if (!field || !isTyping(event, field.value) || isKeyNeededByControl(event)) return;
      if (field.closest('details:not([open])') || document.querySelector('dialog[open]')) return;
      field.focus();
      field.setSelectionRange(field.value.length, field.value.length);
      // The browser now types the character into the field.
      event.stopPropagation();
    };
    addEventListener('keydown', handleKeyDown, { capture: true });
    return () => removeEventListener('keydown', handleKeyDown, { capture: true });
  }, [isActive]);
}

/** No answer starts with a space or a slash, so they still continue and search while the field is empty. */
const isTyping = (event: KeyboardEvent, text: string): boolean =>
  isShortcutCandidate(event) && /^(?:.|Dead|Process)$/u.test(event.key) && (text !== '' || !' /'.includes(event.key));
