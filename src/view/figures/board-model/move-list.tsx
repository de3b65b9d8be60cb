/**
 * Lists the possible moves as sentences, for keyboard and screen reader users. The list is visually hidden until it
 * gets keyboard focus.
 */
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { ForbiddenMove } from '#simulation/simulator/board.ts';
import { classNames } from '#view/ui/styles/class-names.ts';
import { shortcutsEnabled } from '#view/ui/controls/shortcuts-enabled.ts';
import { createDigitShortcuts, useShortcuts } from '#view/ui/controls/shortcuts.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import styles from './move-list.module.css';
import { toMoveAttribute, type OfferedMove } from './move-choices.ts';

interface MoveListProps {
  readonly moves: readonly OfferedMove[];
  readonly forbidden: readonly ForbiddenMove[];
  readonly onMove: (move: OfferedMove) => void;
}

/** The keys 1 to 9 are shortcuts for the first nine moves. */
const DIGIT_SHORTCUT_COUNT = 9;

export function MoveList({ moves, forbidden, onMove }: MoveListProps) {
  const listRef = useRef<HTMLDivElement>(null);
  const firstItemKey = useStableFocus(listRef, moves);
  useShortcuts(createDigitShortcuts(moves, onMove));
  return (
    <div
      class={styles.list}
      ref={listRef}
      role="group"
      aria-label="Possible moves"
      tabIndex={-1}
      data-moves
      onKeyDown={handleNavigationKey}
    >
      <ul>
        {/* If the last move left no buttons, the focus goes to this message, so it has to be focusable. */}
        {moves.length === 0 && (
          <li class="quiet" tabIndex={-1}>
            No move is possible.
          </li>
        )}
        {moves.map((move, position) => (
          <li key={firstItemKey + position}>
            <button type="button" class={styles.move} data-move={toMoveAttribute(move)} onClick={() => onMove(move)}>
              {move.sentence}
              {position < DIGIT_SHORTCUT_COUNT && shortcutsEnabled.value && (
                <kbd class={classNames('key', styles.key)} aria-hidden="true">
                  {position + 1}
                </kbd>
              )}
            </button>
          </li>
        ))}
        {forbidden.map(({ handle, rule }) => (
          <li key={JSON.stringify(handle)}>
            <button type="button" class={styles.move} aria-disabled="true">
              Not allowed{'verb' in handle && `: ${handle.verb}`}. {rule}
            </button>
          </li>
        ))}
      </ul>
    </div>
  );
}

/**
 * Keeps the focus at the same position in the list after a move. If the list has become too short for that, the focus
 * goes to the last move, or to "No move is possible".
 *
 * Returns the Preact key for the first item, chosen so that the focused button keeps its DOM element. Otherwise, a
 * screen reader would announce the newly focused button before the result of the move.
 */
function useStableFocus(listRef: { readonly current: HTMLElement | null }, moves: readonly OfferedMove[]): number {
  // The index of the focused button, or -1 if no button in the list has the focus.
  const focusedIndex = useRef(-1);
  const firstItemKey = useRef(0);
  const element = listRef.current;
  // Read the focus during render, while a button that's about to be removed still has it.
  if (element?.contains(document.activeElement)) {
    focusedIndex.current = listButtons(element).indexOf(document.activeElement as HTMLElement);
  }
  const lastIndex = moves.length - 1;
  // Without the focus, count keys from the end. Message moves come first and change constantly, so this lets the other
  // moves keep their elements. With the focus, shift the keys only if the focused position no longer exists, so that
  // the last move takes over the focused element.
  if (focusedIndex.current < 0) firstItemKey.current = -lastIndex;
  else firstItemKey.current += Math.max(0, focusedIndex.current - lastIndex);
  useLayoutEffect(() => {
    const updatedElement = listRef.current;
    if (focusedIndex.current < 0 || !updatedElement) return;
    const buttons = listButtons(updatedElement);
    const focusTarget = buttons[Math.min(focusedIndex.current, lastIndex)] ?? updatedElement.querySelector('li');
    if (focusTarget !== document.activeElement) focusTarget?.focus({ preventScroll: true });
  }, [moves]);
  // Reset the index after every render. This must come after the effect above, which reads it.
  useLayoutEffect(() => {
    focusedIndex.current = -1;
  });
  return firstItemKey.current;
}

/**
 * Returns `announcement`, followed by the text of the focused move if there is one. Screen readers don't notice when
 * the focused button's text changes, so they wouldn't say which move Enter now makes.
 */
export function appendFocusedMove(announcement: string): string {
  const moveText = document.activeElement?.closest('[data-moves] button')?.firstChild?.textContent;
  return moveText ? `${announcement} Now selected: ${moveText}.` : announcement;
}

/** Returns a function that announces the result of a move, once the list has rendered the next set of moves. */
export function useMoveAnnouncer(): (text: string) => void {
  // The text is wrapped in an object, so that repeating the same announcement still triggers the effect.
  const [announcement, setAnnouncement] = useState<{ readonly text: string }>();
  useEffect(() => {
    if (announcement) announce(appendFocusedMove(announcement.text));
  }, [announcement]);
  return (text) => setAnnouncement({ text });
}

/**
 * Focuses the move at `position` in the list and scrolls it into view. If the list stays hidden, as it does for touch
 * users, scrolls to the hinted move's button on the board instead.
 */
export function focusMove(position: number): void {
  const button = document.querySelectorAll<HTMLElement>('[data-moves] [data-move]')[position];
  button?.focus({ preventScroll: true });
  const visibleButton = button?.matches(':focus-visible')
    ? button
    : document.querySelector('[data-board] [data-shown=true]');
  visibleButton?.scrollIntoView?.({ block: 'nearest' });
}

const listButtons = (list: HTMLElement): readonly HTMLElement[] => [...list.querySelectorAll('button')];

/** The up and down arrow keys move the focus by one item. Home and End move it to the first and last item. */
function handleNavigationKey(event: KeyboardEvent & { readonly currentTarget: HTMLElement }): void {
  const buttons = listButtons(event.currentTarget);
  const index = buttons.indexOf(document.activeElement as HTMLElement);
  const nextIndex = { ArrowDown: index + 1, ArrowUp: index - 1, Home: 0, End: buttons.length - 1 }[event.key];
  if (nextIndex === undefined || index === -1) return;
  event.preventDefault();
  buttons[Math.max(0, Math.min(buttons.length - 1, nextIndex))]?.focus();
}
