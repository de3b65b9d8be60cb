// `npm run test:long`: the tests that every submission must pass, besides those of `npm test`.
// `npm run test:long -- webkit` runs only the steps that are named, and these may be those of a release too.
import { setUpTests } from './install.mjs';
import { runSteps } from './run-steps.mjs';
import { longStages, releaseStages } from './steps.mjs';

await setUpTests();
const wanted = process.argv.slice(2);

process.exitCode = await runSteps(wanted.length === 0 ? longStages : [...longStages, ...releaseStages], wanted);
