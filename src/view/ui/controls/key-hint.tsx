import type { VNode } from 'preact';
import { useContext } from 'preact/hooks';
import { ShortcutsActiveContext } from './shortcuts.ts';
import { shortcutsEnabled } from './shortcuts-enabled.ts';

/** Shows a control's shortcut key, unless shortcuts are off. CSS hides it on touch screens. */
export const KeyHint = ({ name }: { readonly name: string | number }): VNode | null =>
  useContext(ShortcutsActiveContext) && shortcutsEnabled.value ? (
    <kbd class="key" aria-hidden="true">
      {name}
    </kbd>
  ) : null;
