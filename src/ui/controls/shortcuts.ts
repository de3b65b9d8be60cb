import { useEffect, useRef } from 'preact/hooks';
import { shortcutsEnabled } from './shortcuts-enabled.ts';

/** Maps keys to actions. Keys are named as in `KeyboardEvent.key`, but letters are always in lower case. */
export type Shortcuts = Readonly<Record<string, () => void>>;

const typing = 'input:not([type=radio]):not([type=checkbox]):not([type=range]), textarea, select, [contenteditable]';
/** Controls that use the arrow keys themselves. */
const moved = 'input, [role=region]';
const pressable = 'a[href], button, summary, input, select, textarea, [role=button]';

/**
 * Makes single-key shortcuts work while the component is on screen. A shortcut does nothing if the focused control
 * needs the key itself, for example to type a letter or to press a button with the space bar.
 */
export function useShortcuts(shortcuts: Shortcuts): void {
  const latest = useRef(shortcuts);
  latest.current = shortcuts;
  useEffect(() => {
    const press = (event: KeyboardEvent) => {
      if (!shortcutsEnabled.value || event.defaultPrevented) return;
      if (event.ctrlKey || event.metaKey || event.altKey || event.repeat) return;
      const target = event.target instanceof Element ? event.target : null;
      if (target?.closest(typing) || document.querySelector('dialog[open]')) return;
      if ((event.key === ' ' || event.key === 'Enter') && target?.closest(pressable)) return;
      if (event.key.startsWith('Arrow') && target?.closest(moved)) return;
      const action = latest.current[event.key.length === 1 ? event.key.toLowerCase() : event.key];
      if (action === undefined) return;
      event.preventDefault();
      action();
    };
    document.addEventListener('keydown', press);
    return () => document.removeEventListener('keydown', press);
  }, []);
}
