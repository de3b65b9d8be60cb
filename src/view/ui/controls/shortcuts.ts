import { createContext } from 'preact';
import { useContext, useLayoutEffect, useRef } from 'preact/hooks';
import { isKeyNeededByControl } from './key-owner.ts';
import { shortcutsEnabled } from './shortcuts-enabled.ts';

/** Maps keys to actions. Keys are named as in `KeyboardEvent.key`, except that letters are always lower case. */
export type Shortcuts = Readonly<Record<string, () => void>>;

/** While a dialog is open, only the shortcuts of the controls inside it work. */
export const InDialogContext = createContext(false);

/** On a page with several questions, this is false inside the ones that don't have the focus. */
export const ShortcutsActiveContext = createContext(true);

/**
 * Enables single-key shortcuts while the component is mounted. A shortcut is skipped if the focused control needs the
 * key, for example to type a letter or to press a button with the space bar. With `isFallback`, the shortcuts only get
 * keys that no other shortcut has handled.
 */
export function useShortcuts(shortcuts: Shortcuts, { isFallback = false } = {}): void {
  const isInDialog = useContext(InDialogContext);
  const activeShortcuts = useRef(shortcuts);
  activeShortcuts.current = useContext(ShortcutsActiveContext) ? shortcuts : {};
  // `useEffect` would miss a key that's pressed just after the screen appears.
  useLayoutEffect(() => {
    const handleKeyDown = (event: KeyboardEvent) => {
      if (!shortcutsEnabled.value || !isShortcutCandidate(event) || isKeyNeededByControl(event)) return;
      if (!isInDialog && document.querySelector('dialog[open]')) return;
      const action = findAction(event, activeShortcuts.current);
      if (action === undefined) return;
      event.preventDefault();
      if (!event.repeat) action();
    };
    // Events bubble to the window after the document, so fallback shortcuts run last.
    const target: GlobalEventHandlers = isFallback ? window : document;
    target.addEventListener('keydown', handleKeyDown);
    return () => target.removeEventListener('keydown', handleKeyDown);
  }, []);
}

/** Maps the digit keys, starting from 1, to the options. */
export const createDigitShortcuts = <Option>(options: readonly Option[], choose: (option: Option) => void): Shortcuts =>
  Object.fromEntries(options.map((option, index) => [index + 1, () => choose(option)]));

/** Some keyboard layouts need AltGr for keys such as the slash, and Windows reports AltGr as Ctrl+Alt. */
const isAltGraph = (event: KeyboardEvent): boolean =>
  event.ctrlKey && event.altKey && event.getModifierState('AltGraph');

export function isShortcutCandidate(event: KeyboardEvent): boolean {
  if (event.defaultPrevented || event.metaKey) return false;
  // Shift with an arrow key extends the text selection.
  if (event.shiftKey && event.key.startsWith('Arrow')) return false;
  return isAltGraph(event) || (!event.ctrlKey && !event.altKey);
}

function findAction(event: KeyboardEvent, shortcuts: Shortcuts): (() => void) | undefined {
  const characterAction = shortcuts[event.key.length === 1 ? event.key.toLowerCase() : event.key];
  if (characterAction || isAltGraph(event)) return characterAction;
  return shortcuts[getUsLayoutKey(event)];
}

/**
 * Returns the digit, letter or slash that this physical key has on a US keyboard, so that shortcuts work on other
 * layouts, or '' if there's no such fallback. A key that types an ASCII letter or digit is never remapped.
 */
function getUsLayoutKey({ key, code, shiftKey }: KeyboardEvent): string {
  const isCharacter = key.length === 1 || key === 'Dead' || key === 'Process';
  if (!isCharacter || shiftKey || /^[a-z\d]$/i.test(key)) return '';
  if (code === 'Slash') return '/';
  const { digit, letter } = /^(?:(?:Digit|Numpad)(?<digit>\d)|Key(?<letter>[A-Z]))$/.exec(code)?.groups ?? {};
  if (digit !== undefined) return digit;
  const isPrintableAscii = /^[ -~]$/.test(key);
  return letter === undefined || isPrintableAscii ? '' : letter.toLowerCase();
}
