import * as fc from 'fast-check';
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
const arbitraryTide = fc.record({ height: fc.nat(5), isHigh: fc.boolean(), wind: fc.constantFrom('north', 'south') });
const calmTide: Tide = { height: 0, isHigh: false, wind: 'north' };

const arbitraryCondition = fc.letrec<{ condition: Condition }>((tie) => ({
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
      fc.property(arbitraryCondition, arbitraryTide, (condition, tide) => {
        expect(holds({ not: { not: condition } }, tide)).toBe(holds(condition, tide));
      }),
    ));

  test('De Morgan’s laws hold', () =>
    fc.assert(
      fc.property(arbitraryCondition, arbitraryCondition, arbitraryTide, (a, b, tide) => {
        expect(holds({ not: { all: [a, b] } }, tide)).toBe(holds({ any: [{ not: a }, { not: b }] }, tide));
        expect(holds({ not: { any: [a, b] } }, tide)).toBe(holds({ all: [{ not: a }, { not: b }] }, tide));
      }),
    ));

  test('reordering or repeating operands makes no difference', () =>
    fc.assert(
      fc.property(arbitraryCondition, arbitraryCondition, arbitraryTide, (a, b, tide) => {
        expect(holds({ all: [a, b] }, tide)).toBe(holds({ all: [b, a, a] }, tide));
        expect(holds({ any: [a, b] }, tide)).toBe(holds({ any: [b, a, a] }, tide));
      }),
    ));

  test('“at least n” is the opposite of “at most n − 1”', () =>
    fc.assert(
      fc.property(fc.integer({ min: 1, max: 6 }), arbitraryTide, (n, tide) => {
        const atMost: Condition = { atMost: n - 1, of: 'height' };
        expect(holds({ atLeast: n, of: 'height' }, tide)).toBe(holds({ not: atMost }, tide));
      }),
    ));

  test('a condition that uses only existing names has no errors', () =>
    fc.assert(
      fc.property(arbitraryCondition, (condition) => {
        expect(findConditionErrors(condition, scope, calmTide)).toEqual([]);
      }),
    ));
});

test('a condition can test for a violated invariant', () => {
  expect(holds({ breaks: 'Dry feet' }, { ...calmTide, height: 4 })).toBe(true);
  expect(holds({ breaks: 'Dry feet' }, calmTide)).toBe(false);
});

test('unknown names are reported, however deeply they are nested, together with the names that exist', () => {
  const nestedCondition: Condition = {
    all: [{ not: { any: [{ atLeast: 1, of: 'depth' }, { breaks: 'Dry hands' }] } }],
  };
  expect(findConditionErrors(nestedCondition, scope, calmTide)).toEqual([
    '“depth” is not observed; what is: height, isHigh, wind',
    'there is no invariant “Dry hands”; there are Dry feet',
  ]);
});

test('a value of the wrong type is reported', () => {
  expect(findConditionErrors({ is: 'high', of: 'isHigh' }, scope, calmTide)).toEqual([
    '“isHigh” is a boolean, not a string',
  ]);
  expect(findConditionErrors({ atLeast: 1, of: 'wind' }, scope, calmTide)).toEqual([
    '“wind” is a string, not a number',
  ]);
});

test('a round’s live sentence is filled in with observed values, and with word forms that agree with them', () => {
  const template = 'The {wind} wind has raised it {height} {height: foot|feet}; it {isHigh: is|is not} high.';
  expect(interpolateObservations(template, scope, calmTide)).toBe(
    'The north wind has raised it 0 feet; it is not high.',
  );
  expect(interpolateObservations(template, scope, { height: 1, isHigh: true, wind: 'south' })).toBe(
    'The south wind has raised it 1 foot; it is high.',
  );
  expect(interpolateObservations('{isHigh}', scope, calmTide)).toBe('no');
  expect(findUnknownObservations(template, scope)).toEqual([]);
  expect(findUnknownObservations('It is {depth}.', scope)).toEqual([
    '“depth” is not observed; what is: height, isHigh, wind',
  ]);
});
