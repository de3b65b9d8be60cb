import { useId, useRef } from 'preact/hooks';
import { KeyHint } from '#view/ui/controls/key-hint.tsx';
import { useShortcuts } from '#view/ui/controls/shortcuts.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import { preventUnitBreaks } from '#view/ui/text/unit-breaks.tsx';
import styles from './dial.module.css';

interface Position {
  readonly id: string;
  readonly label: string;
  /** What the picture and the readings show here, for those who cannot see them. */
  readonly spoken: string;
  /** Absent until the position has been judged. */
  readonly isRight: boolean | undefined;
}

interface DialProps {
  readonly name: string;
  readonly positions: readonly Position[];
  readonly chosen: string;
  readonly onTurn: (id: string) => void;
}

/** A finger has to move this far sideways before it drags, because one that scrolls also strays a little. */
const DRAG_PX = 12;

/** A row of positions, which can be tapped, dragged along, and chosen with a digit or the arrow keys. */
export function Dial({ name, positions, chosen, onTurn }: DialProps) {
  const group = useId();
  const keys = dialKeys(positions.map(({ label }) => label));
  useShortcuts(Object.fromEntries(positions.map(({ id }, index) => [keys[index], () => onTurn(id)])));
  const press = useRef<{ x: number; y: number; isDragging: boolean } | undefined>(undefined);
  const follow = ({ clientX, clientY, buttons }: PointerEvent): void => {
    const start = press.current;
    if (!start || buttons === 0) return;
    const across = Math.abs(clientX - start.x);
    start.isDragging ||= across > DRAG_PX && across > 2 * Math.abs(clientY - start.y);
    if (!start.isDragging) return;
    // A thumb moves in an arc, so it counts as on the row where it began.
    const under = [clientY, start.y].map((y) => document.elementFromPoint(clientX, y)?.closest('[data-position]'));
    const id = under.find(Boolean)?.getAttribute('data-position');
    if (id && id !== chosen) onTurn(id);
  };
  return (
    <div class={styles.dial} role="radiogroup" aria-labelledby={group}>
      <span id={group}>{name}</span>
      <div
        onPointerDown={({ clientX, clientY }) => (press.current = { x: clientX, y: clientY, isDragging: false })}
        onPointerMove={follow}
        onPointerUp={() => (press.current = undefined)}
      >
        {positions.map(({ id, label, spoken, isRight }, index) => (
          <label key={id} data-position={id} data-right={isRight}>
            <input type="radio" name={group} checked={id === chosen} onChange={() => onTurn(id)} />
            <span>
              {isRight !== undefined && <span class="hidden-text">{isRight ? 'Correct: ' : 'Wrong: '}</span>}
              {preventUnitBreaks(label)}
              {spoken && <span class="hidden-text">, {spoken}</span>}
            </span>
            <KeyHint name={keys[index] ?? ''} />
            {isRight !== undefined && <Icon name={isRight ? 'check' : 'cross'} />}
          </label>
        ))}
      </div>
    </div>
  );
}

/** If the positions are 0, 1 and 2 retries, the key 2 has to mean two retries. Other dials count their positions from 1. */
function dialKeys(labels: readonly string[]): readonly string[] {
  const values = labels.flatMap((label) => /^\d(?=\s|$)/.exec(label) ?? []);
  return new Set(values).size === labels.length ? values : labels.map((_, index) => String(index + 1));
}
