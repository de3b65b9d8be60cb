/** Keeps the focus on a board's moves for keyboard and screen reader users, and says which move it's on. */
import type { RefObject } from 'preact';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import { moveFocus } from '#view/ui/layout/focus.ts';
import { announce } from '#view/ui/layout/live-region.tsx';

const ENABLED_MOVE = '[data-moves] button:not([aria-disabled])';

/** Where the focus goes when its button disappears, best first. The primary button leads out of a dead end. */
const FALLBACK_SELECTORS = [`${ENABLED_MOVE}[data-lane]`, ENABLED_MOVE, '[data-primary]', '[data-caption]'];

/** If a render removes the board's focused button, focuses the next best thing, so that the player keeps their place. */
export function useKeptFocus(boardRef: RefObject<HTMLElement | null>): void {
  // Read the focus during render, while a button that's about to be removed still has it.
  const hadFocus = boardRef.current?.contains(document.activeElement);
  useLayoutEffect(() => {
    if (!hadFocus || document.activeElement !== document.body) return;
    const candidates = FALLBACK_SELECTORS.map((selector) => boardRef.current?.querySelector<HTMLElement>(selector));
    moveFocus(candidates.find(Boolean));
  });
}

/**
 * Returns `announcement`, followed by the focused move if there is one. Screen readers don't notice when the focused
 * button's name changes, so they wouldn't say which move Enter now makes.
 */
export function appendFocusedMove(announcement: string): string {
  const sentence = document.activeElement?.closest(ENABLED_MOVE)?.getAttribute('data-sentence');
  return sentence ? `${announcement} Now selected: ${sentence}.` : announcement;
}

/** Returns a function that announces the result of a move, once the board has rendered the next set of moves. */
export function useMoveAnnouncer(): (text: string) => void {
  // The text is wrapped in an object, so that repeating the same announcement still triggers the effect.
  const [announcement, setAnnouncement] = useState<{ readonly text: string }>();
  useEffect(() => {
    if (announcement) announce(appendFocusedMove(announcement.text));
  }, [announcement]);
  return (text) => setAnnouncement({ text });
}

/** Focuses the button that a hint points at. */
export const focusHintedMove = (): void =>
  moveFocus(document.querySelector<HTMLElement>('[data-moves] [data-shown=true]'), { scrolls: true });

/** The arrow keys move the focus by one button. Home and End move it to the first and last button. */
export function handleArrowKey(event: KeyboardEvent & { readonly currentTarget: HTMLElement }): void {
  const buttons: readonly HTMLElement[] = [...event.currentTarget.querySelectorAll('button')];
  const index = buttons.indexOf(document.activeElement as HTMLElement);
  const nextIndex = {
    ArrowDown: index + 1,
    ArrowRight: index + 1,
    ArrowUp: index - 1,
    ArrowLeft: index - 1,
    Home: 0,
    End: buttons.length - 1,
  }[event.key];
  if (nextIndex === undefined || index === -1 || event.altKey || event.metaKey) return;
  event.preventDefault();
  buttons[Math.max(0, Math.min(buttons.length - 1, nextIndex))]?.focus();
}
