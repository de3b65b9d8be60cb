import type { ComponentChildren, VNode } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { ShortcutsActiveContext } from '#view/ui/controls/shortcuts.ts';
import { onWindowEvents } from '#view/ui/layout/window-event.ts';

/** An article shows several questions at once, so a question's shortcuts only work while it has the focus. */
export function ShortcutScope({ children }: { readonly children: ComponentChildren }): VNode {
  const containerRef = useRef<HTMLDivElement>(null);
  const [hasFocus, setHasFocus] = useState(false);
  useLayoutEffect(() => {
    const updateHasFocus = (): void => setHasFocus(containerRef.current?.contains(document.activeElement) === true);
    updateHasFocus();
    return onWindowEvents({ focusin: updateHasFocus, click: updateHasFocus });
  }, []);
  return (
    <div ref={containerRef}>
      <ShortcutsActiveContext.Provider value={hasFocus}>{children}</ShortcutsActiveContext.Provider>
    </div>
  );
}
