import type { Shortcuts } from '#view/ui/controls/shortcuts.ts';
import { announce } from '#view/ui/layout/live-region.tsx';

export interface CardShortcutOptions {
  readonly isShown: boolean;
  /** Whether this is the first card, after whose answer a screen reader names the keys. */
  readonly isFirst: boolean;
  readonly show: () => void;
  readonly answer: (isKnown: boolean) => void;
}

/**
 * The keys that every card has, so that it takes two presses. Screen readers keep the digits from 1 upwards and most letters
 * for moving through a page, but they pass on Space, 0 and Z.
 */
export function createCardShortcuts({ isShown, isFirst, show, answer }: CardShortcutOptions): Shortcuts {
  if (isShown) return { ' ': () => answer(true), 0: () => answer(false) };
  return {
    ' ': () => {
      show();
      if (isFirst) announce('Press Space if you knew it, or 0 if you didn’t. Press Z to undo.');
    },
  };
}

export const announceUndo = (): void => announce('Undone. This card is open again.');
