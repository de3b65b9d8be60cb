import type { Shortcuts } from '#view/ui/controls/shortcuts.ts';
import { announce } from '#view/ui/layout/live-region.tsx';

export interface CardShortcutOptions {
  /** Whether the answer has been revealed. */
  readonly isShown: boolean;
  /** True for the first card. Revealing its answer also announces the shortcuts to screen readers. */
  readonly isFirst: boolean;
  /** Reveals the answer. */
  readonly show: () => void;
  /** Grades the card as known or missed. */
  readonly answer: (isKnown: boolean) => void;
}

/**
 * The shortcuts that every card has: Space reveals the answer, and then Space grades it as known and 0 as missed.
 * Screen readers reserve the digits from 1 upwards and most letters for navigation, but pass Space, 0 and Z (undo,
 * which the screen handles) through to the page.
 */
export function createCardShortcuts({ isShown, isFirst, show, answer }: CardShortcutOptions): Shortcuts {
  if (isShown) return { ' ': () => answer(true), 0: () => answer(false) };
  return {
    ' ': () => {
      show();
      if (isFirst) announce('Press Space if you remembered it, or 0 if you didn’t. Press Z to undo.');
    },
  };
}

export const announceUndo = (): void => announce('Undone. This card is open again.');
