/** Conditions that the content puts on the states of a game: goals, bounds, and the states that a strategy avoids. */
import { assert } from '#base/assert.ts';
import type { Condition } from '#content/puzzles/puzzle-system.ts';
import type { Observations, ObservedValue } from '#simulation/protocols/kit/catalog-entry.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';

/** What a condition can refer to by name. */
export interface ConditionScope<State> {
  readonly observations: Observations<State>;
  readonly invariants: readonly Invariant<State>[];
}

/**
 * Turns a condition into a test of states. Check the condition with `conditionErrors` first, because this expects all
 * names to be known.
 */
export function compileCondition<State>(condition: Condition, scope: ConditionScope<State>): (state: State) => boolean {
  if ('all' in condition) {
    const tests = condition.all.map((each) => compileCondition(each, scope));
    return (state) => tests.every((test) => test(state));
  }
  if ('any' in condition) {
    const tests = condition.any.map((each) => compileCondition(each, scope));
    return (state) => tests.some((test) => test(state));
  }
  if ('not' in condition) {
    const test = compileCondition(condition.not, scope);
    return (state) => !test(state);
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
 * Finds names that the game does not know, and values that an observation can never have. `state` can be any state of
 * the game.
 */
export function findConditionErrors<State>(
  condition: Condition,
  scope: ConditionScope<State>,
  state: State,
): readonly string[] {
  if ('all' in condition) return condition.all.flatMap((each) => findConditionErrors(each, scope, state));
  if ('any' in condition) return condition.any.flatMap((each) => findConditionErrors(each, scope, state));
  if ('not' in condition) return findConditionErrors(condition.not, scope, state);
  if ('breaks' in condition) {
    const names = scope.invariants.map(({ name }) => name);
    return names.includes(condition.breaks)
      ? []
      : [`there is no invariant “${condition.breaks}”; there are ${names.join(', ')}`];
  }
  const observe = scope.observations[condition.of];
  if (!observe) return [unknownObservation(condition.of, scope)];
  const wanted = 'is' in condition ? typeof condition.is : 'number';
  const held = typeof observe(state);
  return wanted === held ? [] : [`“${condition.of}” is a ${held}, not a ${wanted}`];
}

const unknownObservation = <State>(name: string, { observations }: ConditionScope<State>): string =>
  `“${name}” is not observed; what is: ${Object.keys(observations).join(', ')}`;

/** Matches `{name}` or `{name: one word|another}`. */
const gap = /\{(?<name>[^{}:]+)(?::(?<one>[^{}|]*)\|(?<other>[^{}|]*))?\}/g;

/**
 * Fills the current values into a sentence. `{charges}` becomes the value itself, and `{charges: charge|charges}`
 * becomes the first word if the value is 1 or true, and otherwise the second.
 */
export const interpolateObservations = <State>(
  live: string,
  { observations }: ConditionScope<State>,
  state: State,
): string =>
  live.replaceAll(gap, (_, name: string, one?: string, other?: string) => {
    const value = observations[name]?.(state) ?? '';
    if (one === undefined || other === undefined) return valueText(value);
    return (value === 1 || value === true ? one : other).trim();
  });

function valueText(value: ObservedValue): string {
  if (typeof value !== 'boolean') return String(value);
  return value ? 'yes' : 'no';
}

export const findUnknownObservations = <State>(live: string, scope: ConditionScope<State>): readonly string[] =>
  [...live.matchAll(gap)].flatMap(([, name = '']) =>
    Object.hasOwn(scope.observations, name) ? [] : [unknownObservation(name, scope)],
  );
