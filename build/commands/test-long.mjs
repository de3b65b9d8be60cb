// `npm run test:long`: the tests that every submission must pass, but that are too slow to run at every change.
// `npm run test:long -- webkit` runs only the steps that are named, and these may be those of a release too.
import { runSteps } from './run-steps.mjs';
import { setUp } from './set-up.mjs';

setUp();
const { longStages, releaseStages } = await import('./steps.mjs');
const wanted = process.argv.slice(2);

process.exitCode = await runSteps(wanted.length === 0 ? longStages : [...longStages, ...releaseStages], wanted);
