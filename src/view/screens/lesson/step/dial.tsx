import { useId, useRef } from 'preact/hooks';
import { KeyHint } from '#view/ui/controls/key-hint.tsx';
import { useShortcuts } from '#view/ui/controls/shortcuts.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import { preventUnitBreaks } from '#view/ui/text/unit-breaks.tsx';
import styles from './dial.module.css';

interface DialPosition {
  readonly id: string;
  readonly label: string;
  /** Screen-reader text for what the diagram and the readings show at this position. */
  readonly spoken: string;
  /** `undefined` until this position has been marked correct or wrong. */
  readonly isRight: boolean | undefined;
}

interface DialProps {
  readonly name: string;
  readonly positions: readonly DialPosition[];
  readonly chosen: string;
  readonly onTurn: (id: string) => void;
}

/**
 * A touch has to move this far sideways to count as a drag, because a scrolling finger drifts sideways a little too.
 */
const DRAG_THRESHOLD_PX = 12;

/** A row of positions. The learner picks one by tapping, dragging along the row, or pressing a digit or arrow key. */
export function Dial({ name, positions, chosen, onTurn }: DialProps) {
  const groupId = useId();
  const shortcutKeys = getShortcutKeys(positions.map(({ label }) => label));
  useShortcuts(Object.fromEntries(positions.map(({ id }, index) => [shortcutKeys[index], () => onTurn(id)])));
  const press = useRef<{ x: number; y: number; isDragging: boolean } | undefined>(undefined);
  const handlePointerMove = ({ clientX, clientY, buttons }: PointerEvent): void => {
    const start = press.current;
    if (!start || buttons === 0) return;
    const horizontalPx = Math.abs(clientX - start.x);
    start.isDragging ||= horizontalPx > DRAG_THRESHOLD_PX && horizontalPx > 2 * Math.abs(clientY - start.y);
    if (!start.isDragging) return;
    // A thumb moves in an arc, so if it has left the row, fall back to the height at which the drag started.
    const hitPositions = [clientY, start.y].map((y) =>
      document.elementFromPoint(clientX, y)?.closest('[data-position]'),
    );
    const id = hitPositions.find(Boolean)?.getAttribute('data-position');
    if (id && id !== chosen) onTurn(id);
  };
  return (
    <div class={styles.dial} role="radiogroup" aria-labelledby={groupId}>
      <span id={groupId}>{name}</span>
      <div
        onPointerDown={({ clientX, clientY }) => (press.current = { x: clientX, y: clientY, isDragging: false })}
        onPointerMove={handlePointerMove}
        onPointerUp={() => (press.current = undefined)}
      >
        {positions.map(({ id, label, spoken, isRight }, index) => (
          <label key={id} data-position={id} data-right={isRight}>
            <input type="radio" name={groupId} checked={id === chosen} onChange={() => onTurn(id)} />
            <span>
              {isRight !== undefined && <span class="hidden-text">{isRight ? 'Correct: ' : 'Wrong: '}</span>}
              {preventUnitBreaks(label)}
              {spoken && <span class="hidden-text">, {spoken}</span>}
            </span>
            <KeyHint name={shortcutKeys[index] ?? ''} />
            {isRight !== undefined && <Icon name={isRight ? 'check' : 'cross'} />}
          </label>
        ))}
      </div>
    </div>
  );
}

/**
 * Returns a digit key for each position. If the labels start with distinct digits, such as "0 retries" to "2 retries",
 * each key matches its label. Otherwise, the positions are numbered from 1.
 */
function getShortcutKeys(labels: readonly string[]): readonly string[] {
  const leadingDigits = labels.flatMap((label) => /^\d(?=\s|$)/.exec(label) ?? []);
  return new Set(leadingDigits).size === labels.length ? leadingDigits : labels.map((_, index) => String(index + 1));
}
