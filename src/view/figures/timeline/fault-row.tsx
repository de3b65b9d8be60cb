import type { Budget } from '#simulator/world.ts';
import { FAULTS, type Fault } from './faults.ts';
import css from './timeline-board.module.css';
import { keepFocus } from './tray.tsx';

interface FaultRowProps {
  readonly faults: readonly Fault[];
  readonly possible: readonly Fault[];
  readonly chosen: Fault | undefined;
  /** The fault that a hint points at. */
  readonly shown: Fault | undefined;
  readonly budget: Budget | undefined;
  readonly onChoose: (fault: Fault) => void;
}

export function FaultRow({ faults, possible, chosen, shown, budget, onChoose }: FaultRowProps) {
  if (faults.length === 0) return null;
  const leftOf = (fault: Fault): string => {
    const count = budget?.[FAULTS[fault].budget] ?? Infinity;
    return count === Infinity ? '' : `${count || 'none'} left`;
  };
  return (
    <>
      <div class={css.faults} aria-hidden="true" onMouseDown={keepFocus}>
        {faults.map((fault) => (
          <button
            key={fault}
            type="button"
            tabIndex={-1}
            data-fault={fault}
            data-chosen={fault === chosen}
            data-shown={fault === shown && fault !== chosen}
            data-off={!possible.includes(fault)}
            onClick={() => onChoose(fault)}
          >
            {FAULTS[fault].label} <small>{leftOf(fault)}</small>
          </button>
        ))}
      </div>
      {budget && (
        <p class="hidden-text">{faults.map((fault) => `${FAULTS[fault].label}: ${leftOf(fault) || 'no limit'}. `)}</p>
      )}
    </>
  );
}
