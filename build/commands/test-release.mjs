// `npm run test:release`: the tests of what seldom breaks and costs much to try. `npm run test:release -- walks` runs
// only the steps that are named.
import { setUpTests } from './install.mjs';
import { runSteps } from './run-steps.mjs';
import { releaseStages } from './steps.mjs';

await setUpTests();

process.exitCode = await runSteps(releaseStages, process.argv.slice(2));
