/** What a player may do only a limited number of times. */
import { pluralise } from '#base/plural.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { FaultBudget, World } from '#simulation/simulator/world.ts';
import { ALL_BOARD_FAULTS, FAULT_BUTTONS, type BoardFault } from './faults.ts';

export const getWorldBudget = (state: unknown): FaultBudget => (state as World<AnyProtocol>).budget;

/** They follow the budget and not the solution, which they would give away. */
export const listBudgetedFaults = ({ picture }: Game): readonly BoardFault[] =>
  ALL_BOARD_FAULTS.filter(
    (fault) => picture.kind === 'worlds' && picture.config.budget[FAULT_BUTTONS[fault].budget] > 0,
  );

/** Such as "3 clock ticks, 1 timeout left". Empty if neither is limited. */
export function describeTimersLeft({ picture }: Game, state: unknown): string {
  if (picture.kind !== 'worlds') return '';
  const firings = picture.config.protocol.labels.firings ?? ['timeout', 'timeouts'];
  const kinds = [
    ['ticks', 'clock tick', 'clock ticks'],
    ['fires', ...firings],
  ] as const;
  const left = kinds.flatMap(([kind, one, many]) => {
    const all = picture.config.budget[kind];
    const count = getWorldBudget(state)[kind];
    return all === 0 || all === Infinity ? [] : `${count || 'no'} ${pluralise(count, one, many)}`;
  });
  return left.length === 0 ? '' : `${left.join(', ')} left`;
}
