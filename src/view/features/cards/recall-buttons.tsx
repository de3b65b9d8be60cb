import type { VNode } from 'preact';
import { Button } from '#view/ui/controls/button.tsx';
import { KeyHint } from '#view/ui/controls/key-hint.tsx';
import { useShortcuts } from '#view/ui/controls/shortcuts.ts';
import { type CardShortcutOptions, createCardShortcuts } from './card-shortcuts.ts';

/** The buttons and keys of a card that is either missed or known. */
export function RecallButtons(actions: CardShortcutOptions): VNode {
  const { isShown, show, answer } = actions;
  const miss = (): void => answer(false);
  const know = (): void => answer(true);
  // 2 is the second button here, and 3 is Good in a review.
  useShortcuts({ ...createCardShortcuts(actions), ...(isShown && { 1: miss, 2: know, 3: know }) });
  if (!isShown) {
    return (
      <Button variant="go" onClick={show}>
        Show answer
      </Button>
    );
  }
  return (
    <>
      <Button onClick={miss}>
        Missed it
        <KeyHint name={1} />
      </Button>
      <Button variant="go" onClick={know}>
        Got it
      </Button>
    </>
  );
}
