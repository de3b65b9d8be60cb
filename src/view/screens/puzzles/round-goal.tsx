import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { ProvenRound } from '#content/compiled.ts';
import { Prose } from '#view/figures/prose.tsx';
import type { GoalPartStatus } from '#simulation/puzzles/judge.ts';
import { moveFocus } from '#view/ui/layout/focus.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import styles from './puzzle-screen.module.css';

interface GoalProps {
  readonly round: Pick<ProvenRound, 'ask'>;
  readonly parts?: readonly GoalPartStatus[];
  /** The limit that decides the round, beside the parts. */
  readonly counter?: string;
  /** Whether the goal may fold if the board below it has too little room. */
  readonly canCollapse?: boolean;
  /** A quiet line below the goal. */
  readonly note?: string;
}

/**
 * What has to be reached, with a tick for each part that is. If the goal has to make room for the board, it folds to the
 * parts that are still missing, and a tap shows all of it again.
 */
export function RoundGoal({ round, parts = [], counter = '', canCollapse = false, note }: GoalProps) {
  const section = useRef<HTMLElement>(null);
  const isFolded = useIsFolded(section, canCollapse && parts.length > 0);
  const [isOpen, setOpen] = useState(false);
  const missing = parts.filter(({ isReached }) => !isReached).map(({ text }) => text);
  return (
    <section class={styles.goal} aria-label="Goal" data-goal ref={section} data-open={!isFolded || isOpen}>
      {isFolded && (
        <button type="button" class={styles.fold} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          <span class="hidden-text">{!isOpen && 'Remaining goals: '}</span>
          <span>{isOpen ? 'Goal' : missing.map((text) => `○ ${text}`).join(' ')}</span>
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

export const GoalChecklist = ({ parts = [], counter = '' }: Pick<GoalProps, 'parts' | 'counter'>) =>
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

/** Above and below the board together, as in `board-page.module.css`. */
const BOARD_PADDING = 4;

/**
 * Folds the goal if a move has left the board with too little room, and unfolds it as soon as there is enough.
 */
function useIsFolded(section: { readonly current: HTMLElement | null }, canFold: boolean): boolean {
  const [isFolded, setFolded] = useState(false);
  const board = () => section.current?.parentElement?.querySelector('[data-table]');
  /** Measured with the whole goal on the screen, so that the answer does not depend on whether it is folded now. */
  const isCrowded = (): boolean => {
    const goal = section.current;
    const cards = board();
    if (!goal || !cards) return false;
    goal.toggleAttribute('data-measured', true);
    // Its scroll height would include the nodes, which still stand where they stood with the folded goal.
    const isTooHigh = (cards.firstElementChild?.clientHeight ?? 0) + BOARD_PADDING > cards.clientHeight + 1;
    goal.toggleAttribute('data-measured', false);
    return isTooHigh;
  };
  useLayoutEffect(() => setFolded(canFold && isCrowded()));
  useLayoutEffect(() => {
    const cards = board()?.firstElementChild;
    if (!isFolded || !cards) return undefined;
    const observer = new ResizeObserver(() => isCrowded() || setFolded(false));
    observer.observe(cards);
    return () => observer.disconnect();
  }, [isFolded]);
  return isFolded;
}
