import type { VNode } from 'preact';
import { Button } from '#view/ui/controls/button.tsx';
import { KeyHint } from '#view/ui/controls/key-hint.tsx';
import { useShortcuts } from '#view/ui/controls/shortcuts.ts';
import { type CardShortcutOptions, createCardShortcuts } from './card-shortcuts.ts';

/** The buttons and shortcuts for a card that has only two grades, "Missed it" and "Got it". */
export function RecallButtons(props: CardShortcutOptions): VNode {
  const { isShown, show, answer } = props;
  const markMissed = (): void => answer(false);
  const markKnown = (): void => answer(true);
  // Both 2 and 3 mean "Got it", because it's the second button here, and 3 is Good in a review.
  useShortcuts({ ...createCardShortcuts(props), ...(isShown && { 1: markMissed, 2: markKnown, 3: markKnown }) });
  if (!isShown) {
    return (
      <Button variant="go" onClick={show}>
        Show answer
      </Button>
    );
  }
  return (
    <>
      <Button onClick={markMissed}>
        Missed it
        <KeyHint name={1} />
      </Button>
      <Button variant="go" onClick={markKnown}>
        Got it
      </Button>
    </>
  );
}
