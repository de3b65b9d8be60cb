/** Random sampling helpers that families use to generate their situations. */
import type { Random } from '#base/random.ts';

/** Returns a random integer from `min` to `max`, inclusive. */
export const randomIntBetween = (random: Random, min: number, max: number): number =>
  min + Math.floor(random() * (max - min + 1));

export const pickRandom = <Value>(random: Random, values: readonly Value[]): Value =>
  values[randomIntBetween(random, 0, values.length - 1)] as Value;

const MAX_ATTEMPTS = 10_000;

/**
 * Rejection sampling: draws until the result is acceptable, for example until it has an answer chosen in advance.
 * Throws after `MAX_ATTEMPTS` draws.
 */
export function sampleUntil<Value>(draw: () => Value, isAcceptable: (value: Value) => boolean): Value {
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const value = draw();
    if (isAcceptable(value)) return value;
  }
  throw new Error(`None of ${MAX_ATTEMPTS} situations fits the drill.`);
}
