/**
 * Evaluates the conditions that course content places on a game's states: goals, bounds, and states that a trap avoids.
 */
import { assert } from '#base/assert.ts';
import type { Condition } from '#content/puzzles/puzzle-system.ts';
import type { Observations, ObservedValue } from '#simulation/protocols/kit/catalog-entry.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';

/** The observations and invariants that a condition can refer to by name. */
export interface ConditionScope<State> {
  readonly observations: Observations<State>;
  readonly invariants: readonly Invariant<State>[];
}

/**
 * Compiles a condition into a predicate. Validate the condition with `findConditionErrors` first, because this throws
 * on an unknown name.
 */
export function compileCondition<State>(condition: Condition, scope: ConditionScope<State>): (state: State) => boolean {
  if ('all' in condition) {
    const predicates = condition.all.map((subcondition) => compileCondition(subcondition, scope));
    return (state) => predicates.every((predicate) => predicate(state));
  }
  if ('any' in condition) {
    const predicates = condition.any.map((subcondition) => compileCondition(subcondition, scope));
    return (state) => predicates.some((predicate) => predicate(state));
  }
  if ('not' in condition) {
    const predicate = compileCondition(condition.not, scope);
    return (state) => !predicate(state);
  }
  if ('breaks' in condition) {
    const invariant = scope.invariants.find(({ name }) => name === condition.breaks);
    assert(invariant, `there is no invariant ${condition.breaks}`);
    return (state) => invariant.violation(state) !== null;
  }
  const observe = scope.observations[condition.of];
  assert(observe, `there is no observation ${condition.of}`);
  if ('atLeast' in condition) return (state) => Number(observe(state)) >= condition.atLeast;
  if ('atMost' in condition) return (state) => Number(observe(state)) <= condition.atMost;
  return (state) => observe(state) === condition.is;
}

/**
 * Finds names that the game doesn't define, and comparisons with a value of the wrong type. `state` can be any state of
 * the game.
 */
export function findConditionErrors<State>(
  condition: Condition,
  scope: ConditionScope<State>,
  state: State,
): readonly string[] {
  if ('all' in condition) {
    return condition.all.flatMap((subcondition) => findConditionErrors(subcondition, scope, state));
  }
  if ('any' in condition) {
    return condition.any.flatMap((subcondition) => findConditionErrors(subcondition, scope, state));
  }
  if ('not' in condition) return findConditionErrors(condition.not, scope, state);
  if ('breaks' in condition) {
    const names = scope.invariants.map(({ name }) => name);
    return names.includes(condition.breaks)
      ? []
      : [`there is no invariant “${condition.breaks}”; there are ${names.join(', ')}`];
  }
  const observe = scope.observations[condition.of];
  if (!observe) return [describeUnknownObservation(condition.of, scope)];
  const expectedType = 'is' in condition ? typeof condition.is : 'number';
  const actualType = typeof observe(state);
  return expectedType === actualType ? [] : [`“${condition.of}” is a ${actualType}, not a ${expectedType}`];
}

const describeUnknownObservation = <State>(name: string, { observations }: ConditionScope<State>): string =>
  `“${name}” is not observed; what is: ${Object.keys(observations).join(', ')}`;

/** Matches `{name}` or `{name: singular|plural}`. */
const PLACEHOLDER_PATTERN = /\{(?<name>[^{}:]+)(?::(?<one>[^{}|]*)\|(?<other>[^{}|]*))?\}/g;

/**
 * Fills in a template with the current values. `{charges}` becomes the value itself. `{charges: charge|charges}`
 * becomes the first word if the value is 1 or true, and the second word otherwise.
 */
export const interpolateObservations = <State>(
  template: string,
  { observations }: ConditionScope<State>,
  state: State,
): string =>
  template.replaceAll(PLACEHOLDER_PATTERN, (_, name: string, singular?: string, plural?: string) => {
    const value = observations[name]?.(state) ?? '';
    if (singular === undefined || plural === undefined) return formatValue(value);
    return (value === 1 || value === true ? singular : plural).trim();
  });

function formatValue(value: ObservedValue): string {
  if (typeof value !== 'boolean') return String(value);
  return value ? 'yes' : 'no';
}

export const findUnknownObservations = <State>(template: string, scope: ConditionScope<State>): readonly string[] =>
  [...template.matchAll(PLACEHOLDER_PATTERN)].flatMap(([, name = '']) =>
    Object.hasOwn(scope.observations, name) ? [] : [describeUnknownObservation(name, scope)],
  );
