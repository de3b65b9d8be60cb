/** Turns a part of the board into a button while the player is asked to point at something. */
import { createContext, type ComponentChildren } from 'preact';
import { useContext } from 'preact/hooks';
import styles from './target.module.css';

export interface PointingState {
  /** The words of the target that was wrong. After it, no other one can be tapped. */
  readonly missed: string | undefined;
  readonly onPoint: (words: string) => void;
}

export const PointingContext = createContext<PointingState | null>(null);

export const useIsPointing = (): boolean => useContext(PointingContext) !== null;

interface TargetProps {
  /** What the target says, which is also its name for screen readers. Without them it is no target. */
  readonly words: string | undefined;
  /** Without children, the target covers the row of the table or the positioned element in which it stands. */
  readonly children?: ComponentChildren;
}

export function BoardTarget({ words, children }: TargetProps) {
  const pointing = useContext(PointingContext);
  if (!pointing || words === undefined) return <>{children}</>;
  const { missed, onPoint } = pointing;
  return (
    <button
      type="button"
      class={styles.target}
      aria-label={missed === words ? `${words}, your wrong answer` : words}
      aria-disabled={missed === undefined ? undefined : true}
      data-target={children === undefined ? 'cover' : 'frame'}
      data-missed={missed === words}
      // The second half of a double tap must leave the focus on the verdict.
      onMouseDown={(event) => missed !== undefined && event.preventDefault()}
      onClick={() => missed === undefined && onPoint(words)}
    >
      {children}
    </button>
  );
}
