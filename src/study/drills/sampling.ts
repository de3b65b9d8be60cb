/** The ways in which families draw their situations. */
import type { Random } from '#base/random.ts';

/** A whole number, with both ends included. */
export const randomIntBetween = (random: Random, least: number, most: number): number =>
  least + Math.floor(random() * (most - least + 1));

export const pickRandom = <Value>(random: Random, values: readonly Value[]): Value =>
  values[randomIntBetween(random, 0, values.length - 1)] as Value;

const MOST_DRAWS = 10_000;

/** Draws again until the result fits, for example until it has the answer that was chosen beforehand. */
export function sampleUntil<Value>(draw: () => Value, fits: (value: Value) => boolean): Value {
  for (let draws = 0; draws < MOST_DRAWS; draws++) {
    const value = draw();
    if (fits(value)) return value;
  }
  throw new Error(`None of ${MOST_DRAWS} situations fits the drill.`);
}
