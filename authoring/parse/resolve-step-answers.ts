import { ok } from '#base/result.ts';
import type { SimulationError } from '#content/simulations/simulation.ts';
import type { Step } from '#content/lessons/step.ts';
import { getActionAuthoring } from '../actions.ts';
import type { RunSimulation } from './expand-runs.ts';

/**
 * Lets each action put its quotes into the present words, and ask the simulator which of its answers are right. A step
 * with an error stays as it is.
 */
export function resolveStepAnswers(
  steps: readonly Step[],
  runSimulation: RunSimulation,
): { steps: Step[]; errors: readonly SimulationError[] } {
  const errors: SimulationError[] = [];
  const decided = steps.map((step, index) => {
    if (!step.ask) return step;
    const action = getActionAuthoring(step.ask);
    const present = action.migrateWording?.(step.ask) ?? step.ask;
    const ask = action.resolveAnswers?.(present, runSimulation) ?? ok(present);
    if (ask.ok) return { ...step, ask: ask.value };
    errors.push({ path: `steps[${index}].ask`, reason: ask.error });
    return step;
  });
  return { steps: decided, errors };
}
