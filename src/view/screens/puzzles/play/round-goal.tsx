import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { ProvenRound } from '#content/compiled.ts';
import { Prose } from '#view/figures/prose.tsx';
import type { GoalPartStatus } from '#simulation/puzzles/judge.ts';
import { moveFocus } from '#view/ui/layout/focus.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import styles from '../puzzle-screen.module.css';

interface RoundGoalProps {
  /** `ask` is the goal's text. */
  readonly round: Pick<ProvenRound, 'ask'>;
  readonly parts?: readonly GoalPartStatus[];
  /** A running count, such as the timeouts left. It's shown beside the goal's parts. */
  readonly counter?: string;
  /** Whether the goal may collapse if the board below it is short of space. */
  readonly canCollapse?: boolean;
  /** A line of secondary text below the goal. */
  readonly note?: string;
}

/**
 * The round's goal, with a tick for each part that's been reached. If the board needs the space, the goal collapses to
 * just the remaining parts, and a tap expands it again.
 */
export function RoundGoal({ round, parts = [], counter = '', canCollapse = false, note }: RoundGoalProps) {
  const sectionRef = useRef<HTMLElement>(null);
  const isCollapsed = useIsCollapsed(sectionRef, canCollapse && parts.length > 0);
  const [isExpandedByPlayer, setExpandedByPlayer] = useState(false);
  const remainingParts = parts.filter(({ isReached }) => !isReached).map(({ text }) => text);
  return (
    <section
      class={styles.goal}
      aria-label="Goal"
      data-goal
      ref={sectionRef}
      data-open={!isCollapsed || isExpandedByPlayer}
    >
      {isCollapsed && (
        <button
          type="button"
          class={styles.fold}
          aria-expanded={isExpandedByPlayer}
          onClick={() => setExpandedByPlayer(!isExpandedByPlayer)}
        >
          <span class="hidden-text">{!isExpandedByPlayer && 'Remaining goals: '}</span>
          <span>{isExpandedByPlayer ? 'Goal' : remainingParts.map((text) => `○ ${text}`).join(' ')}</span>
          <Icon name="chevron" />
        </button>
      )}
      <p>
        <Prose text={round.ask} />
      </p>
      <GoalChecklist parts={parts} counter={counter} />
      {note !== undefined && <p class={styles.parts}>{note}</p>}
    </section>
  );
}

export const focusGoal = (): void => moveFocus(document.querySelector<HTMLElement>('[data-goal] > p'));

export const GoalChecklist = ({ parts = [], counter = '' }: Pick<RoundGoalProps, 'parts' | 'counter'>) =>
  parts.length === 0 && counter === '' ? null : (
    <ul class={styles.parts}>
      {parts.map(({ text, isReached }, index) => (
        <li key={index} data-reached={isReached}>
          <span aria-hidden="true">{isReached ? '✓' : '○'}</span> {text}
          {isReached && <span class="hidden-text">, reached</span>}
        </li>
      ))}
      {counter !== '' && <li data-counter>{counter}</li>}
    </ul>
  );

/** The board's top and bottom padding combined. It has to match `board-page.module.css`. */
const BOARD_PADDING_PX = 4;

/** Collapses the goal if a move leaves the board short of space, and expands it again as soon as there's enough. */
function useIsCollapsed(sectionRef: { readonly current: HTMLElement | null }, canCollapse: boolean): boolean {
  const [isCollapsed, setCollapsed] = useState(false);
  const findBoard = () => sectionRef.current?.parentElement?.querySelector('[data-table]');
  /**
   * Whether the board's content overflows while the goal is expanded. `data-measured` expands it just for the
   * measurement, so that the result doesn't depend on whether it's collapsed now.
   */
  const isCrowded = (): boolean => {
    const goal = sectionRef.current;
    const board = findBoard();
    if (!goal || !board) return false;
    goal.toggleAttribute('data-measured', true);
    // The board's `scrollHeight` would include its nodes, which are still positioned for the collapsed goal.
    const isOverflowing = (board.firstElementChild?.clientHeight ?? 0) + BOARD_PADDING_PX > board.clientHeight + 1;
    goal.toggleAttribute('data-measured', false);
    return isOverflowing;
  };
  useLayoutEffect(() => setCollapsed(canCollapse && isCrowded()));
  useLayoutEffect(() => {
    const boardContent = findBoard()?.firstElementChild;
    if (!isCollapsed || !boardContent) return undefined;
    const observer = new ResizeObserver(() => isCrowded() || setCollapsed(false));
    observer.observe(boardContent);
    return () => observer.disconnect();
  }, [isCollapsed]);
  return isCollapsed;
}
