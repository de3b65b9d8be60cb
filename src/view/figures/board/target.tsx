/** Turns part of the board into a button while the player is being asked to point at something. */
import { createContext, type ComponentChildren } from 'preact';
import { useContext } from 'preact/hooks';
import styles from './target.module.css';

export interface PointingState {
  /** The label of the target that the player last picked, if it was wrong. */
  readonly wrongLabel: string | undefined;
  readonly onPoint: (label: string) => void;
}

export const PointingContext = createContext<PointingState | null>(null);

export const useIsPointing = (): boolean => useContext(PointingContext) !== null;

interface BoardTargetProps {
  /** The target's label, which is also its accessible name. Without a label, the children aren't tappable. */
  readonly label: string | undefined;
  /** Without children, the target covers its table row or its nearest positioned ancestor. */
  readonly children?: ComponentChildren;
}

export function BoardTarget({ label, children }: BoardTargetProps) {
  const pointing = useContext(PointingContext);
  if (!pointing || label === undefined) return <>{children}</>;
  const { wrongLabel, onPoint } = pointing;
  return (
    <button
      type="button"
      class={styles.target}
      aria-label={wrongLabel === label ? `${label}, your wrong answer` : label}
      data-target={children === undefined ? 'cover' : 'frame'}
      data-missed={wrongLabel === label}
      onClick={() => onPoint(label)}
    >
      {children}
    </button>
  );
}
