import type { ComponentChildren, VNode } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { ShortcutsActiveContext } from '#view/ui/controls/shortcuts.ts';
import { onWindowEvents } from '#view/ui/layout/window-event.ts';

/** An article shows several questions at once, so a question's shortcuts only work while it has the focus. */
export function ShortcutScope({ children }: { readonly children: ComponentChildren }): VNode {
  const box = useRef<HTMLDivElement>(null);
  const [hasFocus, setHasFocus] = useState(false);
  useLayoutEffect(() => {
    const follow = (): void => setHasFocus(box.current?.contains(document.activeElement) === true);
    follow();
    return onWindowEvents({ focusin: follow, click: follow });
  }, []);
  return (
    <div ref={box}>
      <ShortcutsActiveContext.Provider value={hasFocus}>{children}</ShortcutsActiveContext.Provider>
    </div>
  );
}
