/** What a player may do only a limited number of times. */
import { nounFor } from '#base/plural.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { Budget, World } from '#simulation/simulator/world.ts';
import { ALL_FAULTS, FAULTS, type Fault } from './faults.ts';

export const budgetIn = (state: unknown): Budget => (state as World<AnyProtocol>).budget;

/** They follow the budget and not the solution, which they would give away. */
export const faultsOf = ({ picture }: Game): readonly Fault[] =>
  ALL_FAULTS.filter((fault) => picture.kind === 'worlds' && picture.config.budget[FAULTS[fault].budget] > 0);

/** Such as "3 clock ticks, 1 timeout left". Empty if neither is limited. */
export function timersLeft({ picture }: Game, state: unknown): string {
  if (picture.kind !== 'worlds') return '';
  const firings = picture.config.protocol.labels.firings ?? ['timeout', 'timeouts'];
  const kinds = [
    ['ticks', 'clock tick', 'clock ticks'],
    ['fires', ...firings],
  ] as const;
  const left = kinds.flatMap(([kind, one, many]) => {
    const all = picture.config.budget[kind];
    const count = budgetIn(state)[kind];
    return all === 0 || all === Infinity ? [] : `${count || 'no'} ${nounFor(count, one, many)}`;
  });
  return left.length === 0 ? '' : `${left.join(', ')} left`;
}
