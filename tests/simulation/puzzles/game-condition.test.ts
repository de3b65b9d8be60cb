import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Condition } from '#content/puzzles/puzzle-system.ts';
import {
  findConditionErrors,
  findUnknownObservations,
  interpolateObservations,
  compileCondition,
  type ConditionScope,
} from '#simulation/puzzles/game-condition.ts';

interface Tide {
  readonly height: number;
  readonly isHigh: boolean;
  readonly wind: string;
}

const scope: ConditionScope<Tide> = {
  observations: { height: ({ height }) => height, isHigh: ({ isHigh }) => isHigh, wind: ({ wind }) => wind },
  invariants: [{ name: 'Dry feet', violation: ({ height }) => (height > 3 ? 'the quay is under water' : null) }],
};
const tides = fc.record({ height: fc.nat(5), isHigh: fc.boolean(), wind: fc.constantFrom('north', 'south') });
const calm: Tide = { height: 0, isHigh: false, wind: 'north' };

const conditions = fc.letrec<{ condition: Condition }>((tie) => ({
  condition: fc.oneof(
    { maxDepth: 3 },
    fc.record({ atLeast: fc.nat(5), of: fc.constant('height') }),
    fc.record({ atMost: fc.nat(5), of: fc.constant('height') }),
    fc.record({ is: fc.boolean(), of: fc.constant('isHigh') }),
    fc.record({ is: fc.constantFrom('north', 'south'), of: fc.constant('wind') }),
    fc.constant({ breaks: 'Dry feet' }),
    fc.record({ not: tie('condition') }),
    fc.record({ all: fc.array(tie('condition'), { minLength: 1, maxLength: 3 }) }),
    fc.record({ any: fc.array(tie('condition'), { minLength: 1, maxLength: 3 }) }),
  ),
})).condition;

const holds = (condition: Condition, tide: Tide): boolean => compileCondition(condition, scope)(tide);

describe('conditions follow the laws of logic:', () => {
  test('a double negation changes nothing', () =>
    fc.assert(
      fc.property(conditions, tides, (one, tide) => {
        expect(holds({ not: { not: one } }, tide)).toBe(holds(one, tide));
      }),
    ));

  test('De Morgan’s laws hold', () =>
    fc.assert(
      fc.property(conditions, conditions, tides, (one, other, tide) => {
        expect(holds({ not: { all: [one, other] } }, tide)).toBe(holds({ any: [{ not: one }, { not: other }] }, tide));
        expect(holds({ not: { any: [one, other] } }, tide)).toBe(holds({ all: [{ not: one }, { not: other }] }, tide));
      }),
    ));

  test('neither the order of the parts nor a repeated part makes a difference', () =>
    fc.assert(
      fc.property(conditions, conditions, tides, (one, other, tide) => {
        expect(holds({ all: [one, other] }, tide)).toBe(holds({ all: [other, one, one] }, tide));
        expect(holds({ any: [one, other] }, tide)).toBe(holds({ any: [other, one, one] }, tide));
      }),
    ));

  test('“at least n” is the opposite of “at most n − 1”', () =>
    fc.assert(
      fc.property(fc.integer({ min: 1, max: 6 }), tides, (n, tide) => {
        const most: Condition = { atMost: n - 1, of: 'height' };
        expect(holds({ atLeast: n, of: 'height' }, tide)).toBe(holds({ not: most }, tide));
      }),
    ));

  test('a condition that uses only existing names has no errors', () =>
    fc.assert(
      fc.property(conditions, (one) => {
        expect(findConditionErrors(one, scope, calm)).toEqual([]);
      }),
    ));
});

test('a condition can ask for a broken invariant', () => {
  expect(holds({ breaks: 'Dry feet' }, { ...calm, height: 4 })).toBe(true);
  expect(holds({ breaks: 'Dry feet' }, calm)).toBe(false);
});

test('unknown names are reported, however deeply they are nested, together with the names that exist', () => {
  const deep: Condition = { all: [{ not: { any: [{ atLeast: 1, of: 'depth' }, { breaks: 'Dry hands' }] } }] };
  expect(findConditionErrors(deep, scope, calm)).toEqual([
    '“depth” is not observed; what is: height, isHigh, wind',
    'there is no invariant “Dry hands”; there are Dry feet',
  ]);
});

test('a value of the wrong type is reported', () => {
  expect(findConditionErrors({ is: 'high', of: 'isHigh' }, scope, calm)).toEqual([
    '“isHigh” is a boolean, not a string',
  ]);
  expect(findConditionErrors({ atLeast: 1, of: 'wind' }, scope, calm)).toEqual(['“wind” is a string, not a number']);
});

test('the live sentence of a round contains observed values, and words that agree with them', () => {
  const live = 'The {wind} wind has raised it {height} {height: foot|feet}; it {isHigh: is|is not} high.';
  expect(interpolateObservations(live, scope, calm)).toBe('The north wind has raised it 0 feet; it is not high.');
  expect(interpolateObservations(live, scope, { height: 1, isHigh: true, wind: 'south' })).toBe(
    'The south wind has raised it 1 foot; it is high.',
  );
  expect(interpolateObservations('{isHigh}', scope, calm)).toBe('no');
  expect(findUnknownObservations(live, scope)).toEqual([]);
  expect(findUnknownObservations('It is {depth}.', scope)).toEqual([
    '“depth” is not observed; what is: height, isHigh, wind',
  ]);
});
