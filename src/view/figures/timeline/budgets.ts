/** Helpers for budgets, which limit how often a player can use each fault or timer. */
import { pluralise } from '#base/plural.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { FaultBudget, World } from '#simulation/simulator/world.ts';
import { ALL_BOARD_FAULTS, FAULT_BUTTONS, type BoardFault } from './faults.ts';

/** Returns the remaining budget. `state` must come from a simulated game, whose `picture.kind` is `worlds`. */
export const getWorldBudget = (state: unknown): FaultBudget => (state as World<AnyProtocol>).budget;

/** Lists the faults that the game's budget allows. Listing only those in the solution would give the solution away. */
export const listBudgetedFaults = ({ picture }: Game): readonly BoardFault[] =>
  ALL_BOARD_FAULTS.filter(
    (fault) => picture.kind === 'worlds' && picture.config.budget[FAULT_BUTTONS[fault].budget] > 0,
  );

/**
 * Returns text such as "3 clock ticks, 1 timeout left". A kind whose limit is 0 or infinite is left out, so the result
 * may be empty.
 */
export function describeTimersLeft({ picture }: Game, state: unknown): string {
  if (picture.kind !== 'worlds') return '';
  const timeoutNouns = picture.config.protocol.labels.firings ?? ['timeout', 'timeouts'];
  const kinds = [
    ['ticks', 'clock tick', 'clock ticks'],
    ['fires', ...timeoutNouns],
  ] as const;
  const phrases = kinds.flatMap(([kind, singular, plural]) => {
    const limit = picture.config.budget[kind];
    const remaining = getWorldBudget(state)[kind];
    return limit === 0 || limit === Infinity ? [] : `${remaining || 'no'} ${pluralise(remaining, singular, plural)}`;
  });
  return phrases.length === 0 ? '' : `${phrases.join(', ')} left`;
}
