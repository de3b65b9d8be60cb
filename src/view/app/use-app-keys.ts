import { useLayoutEffect } from 'preact/hooks';
import { ignoreKeyRepeat, trackClickedButton } from '#view/ui/controls/key-owner.ts';
import { useShortcuts } from '#view/ui/controls/shortcuts.ts';

/** Outside a study screen, Enter only follows links, so that it never saves or imports anything by surprise. */
const primaryButtons = [
  '[data-frame] [data-foot] [data-primary]',
  // An article's button would skip all of its text and questions.
  '[data-frame] [data-primary]:not([data-article] *)',
  'main a[data-primary]',
];

/** The keys that work on every screen, unless the screen has its own use for them. */
export function useAppKeys(): void {
  useLayoutEffect(trackClickedButton, []);
  useLayoutEffect(ignoreKeyRepeat, []);
  useShortcuts({ Enter: () => press(primaryButtons), '/': () => press(['main [data-search]']) }, { isFallback: true });
}

function press(selectors: readonly string[]): void {
  const found = selectors.flatMap((selector) => [...document.querySelectorAll<HTMLElement>(selector)]);
  found.find((element) => element.getClientRects().length > 0)?.click();
}
