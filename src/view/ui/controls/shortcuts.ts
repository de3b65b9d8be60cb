import { createContext } from 'preact';
import { useContext, useLayoutEffect, useRef } from 'preact/hooks';
import { isKeyNeededByControl } from './key-owner.ts';
import { shortcutsEnabled } from './shortcuts-enabled.ts';

/** Maps keys to actions. Keys are named as in `KeyboardEvent.key`, but letters are always in lower case. */
export type Shortcuts = Readonly<Record<string, () => void>>;

/** While a dialog is open, only the shortcuts of the controls inside it work. */
export const InDialogContext = createContext(false);

/** False for the controls of a question that doesn't have the focus, on a page with several. */
export const ShortcutsActiveContext = createContext(true);

/**
 * Makes single-key shortcuts work while the component is on screen. A shortcut does nothing if the focused control
 * needs the key itself, for example to type a letter or to press a button with the space bar. A fallback only gets the
 * keys that no other shortcut has taken.
 */
export function useShortcuts(shortcuts: Shortcuts, { isFallback = false } = {}): void {
  const isInDialog = useContext(InDialogContext);
  const latest = useRef(shortcuts);
  latest.current = useContext(ShortcutsActiveContext) ? shortcuts : {};
  // An ordinary effect would miss a key that is pressed right after the screen has appeared.
  useLayoutEffect(() => {
    const press = (event: KeyboardEvent) => {
      if (!shortcutsEnabled.value || !isPlainPress(event) || isKeyNeededByControl(event)) return;
      if (!isInDialog && document.querySelector('dialog[open]')) return;
      const action = actionOf(event, latest.current);
      if (action === undefined) return;
      event.preventDefault();
      if (!event.repeat) action();
    };
    // An event reaches the window after the document.
    const target: GlobalEventHandlers = isFallback ? window : document;
    target.addEventListener('keydown', press);
    return () => target.removeEventListener('keydown', press);
  }, []);
}

/** The digits from 1 upwards, each of which chooses one of the options. */
export const createDigitShortcuts = <Option>(options: readonly Option[], choose: (option: Option) => void): Shortcuts =>
  Object.fromEntries(options.map((option, index) => [index + 1, () => choose(option)]));

/** Some layouts need AltGr for a key such as the slash, and Windows reports that as Ctrl and Alt. */
const isAltGraph = (event: KeyboardEvent): boolean =>
  event.ctrlKey && event.altKey && event.getModifierState('AltGraph');

function isPlainPress(event: KeyboardEvent): boolean {
  if (event.defaultPrevented || event.metaKey) return false;
  // With Shift, an arrow extends the selection.
  if (event.shiftKey && event.key.startsWith('Arrow')) return false;
  return isAltGraph(event) || (!event.ctrlKey && !event.altKey);
}

function actionOf(event: KeyboardEvent, shortcuts: Shortcuts): (() => void) | undefined {
  const byCharacter = shortcuts[event.key.length === 1 ? event.key.toLowerCase() : event.key];
  if (byCharacter || isAltGraph(event)) return byCharacter;
  return shortcuts[physicalKey(event)];
}

/**
 * What the key has on it on an American keyboard, for layouts that have other characters there, or else ''. A Latin letter
 * always means itself, wherever a layout puts it.
 */
function physicalKey({ key, code, shiftKey }: KeyboardEvent): string {
  const isCharacter = key.length === 1 || key === 'Dead' || key === 'Process';
  if (!isCharacter || shiftKey || /^[a-z\d]$/i.test(key)) return '';
  if (code === 'Slash') return '/';
  const { digit, letter } = /^(?:(?:Digit|Numpad)(?<digit>\d)|Key(?<letter>[A-Z]))$/.exec(code)?.groups ?? {};
  if (digit !== undefined) return digit;
  const isAsciiSign = /^[ -~]$/.test(key);
  return letter === undefined || isAsciiSign ? '' : letter.toLowerCase();
}
