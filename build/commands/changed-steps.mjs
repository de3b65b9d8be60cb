// `npm test -- changed`: runs only what the changes since the last commit on main can affect.
import { join } from 'node:path';
import { chosenSteps, refusalOf, runSteps } from './run-steps.mjs';
import { root } from './set-up.mjs';

/** @typedef {import('./run-steps.mjs').Stage} Stage */
/** @typedef {import('../changes/test-plan.ts').TestPlan} TestPlan */

/**
 * Returns the exit code. The words in `wanted` choose among the steps that remain.
 * @param {readonly Stage[]} stages
 * @param {readonly string[]} wanted
 */
export async function runChangedSteps(stages, wanted) {
  const refusal = refusalOf(stages, wanted);
  if (refusal !== undefined) {
    console.error(refusal);
    return 1;
  }
  const { runnerImport } = await import('vite');
  const planner = join(root, 'build/changes/test-plan.ts');
  const { module } = await runnerImport(planner, { configFile: false, logLevel: 'error' });
  let plan;
  try {
    plan = module.planOfWorkTree(root);
  } catch (error) {
    console.error(error.message);
    return 1;
  }
  if (plan === undefined) {
    console.log('Nothing has changed since the last commit on main.\nSteps: 0 passed, 0 failed');
    return 0;
  }
  console.log(descriptionOf(plan));
  const planned = plannedStages(stages, plan);
  // The description has named the steps that are left out, so their words are only refused if nothing else remains.
  const remaining = wanted.filter((word) => chosenSteps(planned, [word]).length > 0);
  return runSteps(planned, remaining.length > 0 ? remaining : wanted);
}

/**
 * @param {readonly Stage[]} stages
 * @param {TestPlan} plan
 * @returns {readonly Stage[]}
 */
export function plannedStages(stages, { unaffected, postponed, filesOf }) {
  const isPlanned = ({ name }) => !unaffected.includes(name) && !postponed.includes(name);
  const limited = (step) => ({ ...step, command: () => step.command(filesOf[step.name]) });
  return stages.map((stage) => stage.map((lane) => lane.filter(isPlanned).map(limited)));
}

/** @param {TestPlan} plan */
export function descriptionOf({ unaffected, postponed, filesOf, releaseParts }) {
  const quoted = (names) => names.map((name) => `"${name}"`).join(', ');
  const lines = Object.entries(filesOf).map(([name, files]) => `Files that "${name}" checks: ${files.length}.`);
  if (unaffected.length > 0) lines.push(`The changes can't affect ${quoted(unaffected)}.`);
  const left = ['the rest of "npm run test:long"'];
  if (postponed.length > 0) left.unshift(quoted(postponed));
  if (filesOf.lint !== undefined) left.unshift('the lint of the other files');
  lines.push(`Left to the full run: ${left.join('; ')}.`);
  const parts = releaseParts.map((name) => `"${name}"`).join(' ');
  if (parts === '') lines.push('The changes affect no part of "npm run test:release".');
  else lines.push(`Before you land the changes, also run: npm run test:release -- ${parts}`);
  return lines.join('\n');
}
