import { ok } from '#base/result.ts';
import type { SimulationError } from '#content/simulations/simulation.ts';
import type { Step } from '#content/lessons/step.ts';
import { getActionAuthoring } from '../actions.ts';
import type { RunSimulation } from './expand-runs.ts';

/**
 * Updates any legacy wording that each step's action quotes from the simulator, and then uses the simulator to mark the
 * correct answers. A step with an error is returned unchanged.
 */
export function resolveStepAnswers(
  steps: readonly Step[],
  runSimulation: RunSimulation,
): { steps: Step[]; errors: readonly SimulationError[] } {
  const errors: SimulationError[] = [];
  const resolvedSteps = steps.map((step, index) => {
    if (!step.ask) return step;
    const action = getActionAuthoring(step.ask);
    const migratedAsk = action.migrateWording?.(step.ask) ?? step.ask;
    const ask = action.resolveAnswers?.(migratedAsk, runSimulation) ?? ok(migratedAsk);
    if (ask.ok) return { ...step, ask: ask.value };
    errors.push({ path: `steps[${index}].ask`, reason: ask.error });
    return step;
  });
  return { steps: resolvedSteps, errors };
}
