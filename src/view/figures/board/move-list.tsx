/**
 * Lists the possible moves as sentences, for the keyboard and for screen readers. For everybody else it is hidden, until
 * the keyboard brings the focus there.
 */
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { ForbiddenMove } from '#simulation/simulator/board.ts';
import { classNames } from '#view/ui/styles/class-names.ts';
import { shortcutsEnabled } from '#view/ui/controls/shortcuts-enabled.ts';
import { createDigitShortcuts, useShortcuts } from '#view/ui/controls/shortcuts.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import styles from './move-list.module.css';
import type { BoardMove } from '#simulation/puzzles/board-moves.ts';

interface MoveListProps {
  readonly moves: readonly BoardMove[];
  readonly forbidden: readonly ForbiddenMove[];
  readonly onMove: (index: number) => void;
}

/** The digit keys make the first nine moves. */
const KEYS = 9;

export function MoveList({ moves, forbidden, onMove }: MoveListProps) {
  const list = useRef<HTMLDivElement>(null);
  const firstKey = useFocusInPlace(list, moves);
  useShortcuts(createDigitShortcuts(moves, ({ index }) => onMove(index)));
  return (
    <div
      class={styles.list}
      ref={list}
      role="group"
      aria-label="Possible moves"
      tabIndex={-1}
      data-moves
      onKeyDown={walk}
    >
      <ul>
        {/* If the last move has left no button, the focus stays on the sentence that says so. */}
        {moves.length === 0 && (
          <li class="quiet" tabIndex={-1}>
            No move is possible.
          </li>
        )}
        {moves.map(({ index, sentence }, position) => (
          <li key={firstKey + position}>
            <button type="button" class={styles.move} data-move={index} onClick={() => onMove(index)}>
              {sentence}
              {position < KEYS && shortcutsEnabled.value && (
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
 * Keeps the focus at the same position in the list after a move. If the list has become shorter, its last move gets the
 * focus, or the sentence that says that there is none. Returns the key of the first move, which is chosen so that the
 * focused button stays the same element: a screen reader would say a newly focused one before the result of the move.
 */
function useFocusInPlace(list: { readonly current: HTMLElement | null }, shown: readonly BoardMove[]): number {
  const index = useRef(-1);
  const firstKey = useRef(0);
  const element = list.current;
  // We look while rendering, because the button that is about to disappear still has the focus now.
  if (element?.contains(document.activeElement)) {
    index.current = buttonsOf(element).indexOf(document.activeElement as HTMLElement);
  }
  const last = shown.length - 1;
  // Messages come first and change all the time. Counted from the end, the other moves keep their elements.
  if (index.current < 0) firstKey.current = -last;
  else firstKey.current += Math.max(0, index.current - last);
  useLayoutEffect(() => {
    const now = list.current;
    if (index.current < 0 || !now) return;
    const buttons = buttonsOf(now);
    const next = buttons[Math.min(index.current, last)] ?? now.querySelector('li');
    if (next !== document.activeElement) next?.focus({ preventScroll: true });
  }, [shown]);
  useLayoutEffect(() => {
    index.current = -1;
  });
  return firstKey.current;
}

/** Adds the move that Enter would make now, because a screen reader does not notice when that button’s text changes. */
export function appendFocusedMove(words: string): string {
  const move = document.activeElement?.closest('[data-moves] button')?.firstChild?.textContent;
  return move ? `${words} Now selected: ${move}.` : words;
}

/** Returns a function that announces what a move has done, as soon as the list shows the moves that follow it. */
export function useMoveAnnouncer(): (words: string) => void {
  const [said, setSaid] = useState<{ readonly words: string }>();
  useEffect(() => {
    if (said) announce(appendFocusedMove(said.words));
  }, [said]);
  return (words) => setSaid({ words });
}

/** Puts the focus on a move in the list, and scrolls to it there or, while the list is hidden, on the board. */
export function focusMove(index: number): void {
  const button = document.querySelector<HTMLElement>(`[data-moves] [data-move="${index}"]`);
  button?.focus({ preventScroll: true });
  const seen = button?.matches(':focus-visible') ? button : document.querySelector('[data-board] [data-shown=true]');
  seen?.scrollIntoView?.({ block: 'nearest' });
}

const buttonsOf = (list: HTMLElement): readonly HTMLElement[] => [...list.querySelectorAll('button')];

/** Up and Down move the focus by one move, and Home and End to the first and the last move. */
function walk(event: KeyboardEvent & { readonly currentTarget: HTMLElement }): void {
  const buttons = buttonsOf(event.currentTarget);
  const index = buttons.indexOf(document.activeElement as HTMLElement);
  const to = { ArrowDown: index + 1, ArrowUp: index - 1, Home: 0, End: buttons.length - 1 }[event.key];
  if (to === undefined || index === -1) return;
  event.preventDefault();
  buttons[Math.max(0, Math.min(buttons.length - 1, to))]?.focus();
}
