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
  readonly screenReaderText: string;
  /** `undefined` until this position has been graded as correct or wrong. */
  readonly isRight: boolean | undefined;
}

interface DialProps {
  readonly name: string;
  readonly positions: readonly DialPosition[];
  readonly selectedId: string;
  readonly onSelect: (id: string) => void;
}

/**
 * A touch has to move this far sideways to count as a drag, because a scrolling finger drifts sideways a little too.
 */
const DRAG_THRESHOLD_PX = 12;

/** A row of positions. The learner picks one by tapping, dragging along the row, or pressing a digit or arrow key. */
export function Dial({ name, positions, selectedId, onSelect }: DialProps) {
  const groupId = useId();
  const shortcutKeys = getShortcutKeys(positions.map(({ label }) => label));
  useShortcuts(Object.fromEntries(positions.map(({ id }, index) => [shortcutKeys[index], () => onSelect(id)])));
  const pressRef = useRef<{ x: number; y: number; isDragging: boolean } | undefined>(undefined);
  const handlePointerMove = ({ clientX, clientY, buttons }: PointerEvent): void => {
    const press = pressRef.current;
    if (!press || buttons === 0) return;
    const horizontalPx = Math.abs(clientX - press.x);
    // A drag has to be mostly horizontal to start, but once it has started, it can go in any direction.
    press.isDragging ||= horizontalPx > DRAG_THRESHOLD_PX && horizontalPx > 2 * Math.abs(clientY - press.y);
    if (!press.isDragging) return;
    // A thumb moves in an arc, so if it has left the row, fall back to the height at which the drag started.
    const hitPositions = [clientY, press.y].map((y) =>
      document.elementFromPoint(clientX, y)?.closest('[data-position]'),
    );
    const id = hitPositions.find(Boolean)?.getAttribute('data-position');
    if (id && id !== selectedId) onSelect(id);
  };
  return (
    <div class={styles.dial} role="radiogroup" aria-labelledby={groupId}>
      <span id={groupId}>{name}</span>
      <div
        onPointerDown={({ clientX, clientY }) => (pressRef.current = { x: clientX, y: clientY, isDragging: false })}
        onPointerMove={handlePointerMove}
        onPointerUp={() => (pressRef.current = undefined)}
      >
        {positions.map(({ id, label, screenReaderText, isRight }, index) => (
          <label key={id} data-position={id} data-right={isRight}>
            <input type="radio" name={groupId} checked={id === selectedId} onChange={() => onSelect(id)} />
            <span>
              {isRight !== undefined && <span class="hidden-text">{isRight ? 'Correct: ' : 'Wrong: '}</span>}
              {preventUnitBreaks(label)}
              {screenReaderText && <span class="hidden-text">, {screenReaderText}</span>}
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
 * Returns a shortcut key for each position. If every label starts with a different single-digit number, such as "0
 * retries" or "2 retries", that digit is the key. Otherwise, the positions are numbered from 1.
 */
function getShortcutKeys(labels: readonly string[]): readonly string[] {
  const leadingDigits = labels.flatMap((label) => /^\d(?=\s|$)/.exec(label) ?? []);
  return new Set(leadingDigits).size === labels.length ? leadingDigits : labels.map((_, index) => String(index + 1));
}
