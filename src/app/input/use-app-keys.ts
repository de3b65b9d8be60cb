import { useLayoutEffect } from 'preact/hooks';
import { ignoreKeyRepeat, trackClickedButton } from '#view/ui/controls/key-owner.ts';
import { useShortcuts } from '#view/ui/controls/shortcuts.ts';

/**
 * The buttons that Enter can press, in order of priority. Outside a study screen (`data-frame`), Enter only follows
 * links, so that it never saves or imports anything unexpectedly.
 */
const PRIMARY_BUTTON_SELECTORS = [
  '[data-frame] [data-foot] [data-primary]',
  // Articles are excluded, because their button would skip all of the text and questions.
  '[data-frame] [data-primary]:not([data-article] *)',
  'main a[data-primary]',
];

/** Registers the keyboard shortcuts that work on every screen, unless the screen overrides them. */
export function useAppKeys(): void {
  useLayoutEffect(trackClickedButton, []);
  useLayoutEffect(ignoreKeyRepeat, []);
  useShortcuts(
    { Enter: () => clickFirstVisible(PRIMARY_BUTTON_SELECTORS), '/': () => clickFirstVisible(['main [data-search]']) },
    { isFallback: true },
  );
}

function clickFirstVisible(selectors: readonly string[]): void {
  const elements = selectors.flatMap((selector) => [...document.querySelectorAll<HTMLElement>(selector)]);
  elements.find((element) => element.getClientRects().length > 0)?.click();
}
