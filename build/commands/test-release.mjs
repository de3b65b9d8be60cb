// `npm run test:release`: the tests of what seldom breaks and costs much to try. `npm run test:release -- walks` runs
// only the steps that are named.
import { runSteps } from './run-steps.mjs';
import { setUp } from './set-up.mjs';

setUp();
const { releaseStages } = await import('./steps.mjs');

process.exitCode = await runSteps(releaseStages, process.argv.slice(2));
