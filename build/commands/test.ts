// `npm test`, `npm run test:long` and `npm run test:release`. A suite's steps are the npm scripts that start with its
// name, such as `quick:lint`. This file imports no package, because it runs before they're installed.
import manifest from '../../package.json' with { type: 'json' };
import { run, setUp } from './set-up.ts';

const SUITES = ['quick', 'long', 'release'];
const CHANGED_STEPS = ['quick:format', 'quick:types', 'quick:lint', 'quick:content', 'long:unused', 'changed:source'];

const [suite = 'quick', ...words] = process.argv.slice(2);
const steps = chooseSteps();
setUp();

// A failure doesn't end the run, so that you see all of them.
const results = steps.map(runStep);
console.log();
for (const { step, hasPassed, seconds } of results) {
  console.log(`${hasPassed ? 'passed' : 'FAILED'} ${seconds.toFixed(1).padStart(7)} s  ${step}`);
}
const failedCount = results.filter(({ hasPassed }) => !hasPassed).length;
console.log(`Steps: ${results.length - failedCount} passed, ${failedCount} failed`);
process.exitCode = failedCount === 0 ? 0 : 1;

/**
 * Words choose the steps whose names contain them, from this suite and the slower ones. A word that chooses nothing
 * ends the process, because a run without it would seem to have passed it.
 */
function chooseSteps(): readonly string[] {
  if (words.length === 0) return listSteps(suite);
  const available = words.includes('changed') ? CHANGED_STEPS : SUITES.slice(SUITES.indexOf(suite)).flatMap(listSteps);
  const filters = words.filter((word) => word !== 'changed');
  const unknown = filters.filter((word) => !available.some((step) => step.includes(word)));
  if (unknown.length > 0) {
    console.error(`Unknown step ${unknown.join(' or ')}. Available steps:\n  ${available.join('\n  ')}`);
    process.exit(1);
  }
  return available.filter((step) => filters.length === 0 || filters.some((word) => step.includes(word)));
}

function listSteps(suiteName: string): readonly string[] {
  return Object.keys(manifest.scripts).filter((name) => name.startsWith(`${suiteName}:`));
}

function runStep(step: string): { step: string; hasPassed: boolean; seconds: number } {
  const startedMs = performance.now();
  const hasPassed = run('npm', ['run', step]) === 0;
  return { step, hasPassed, seconds: (performance.now() - startedMs) / 1000 };
}
