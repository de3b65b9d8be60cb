// `npm test`: installs what is missing, then runs the quick steps. `npm test -- types lint` runs only the steps that
// are named, and these may be of any set. `npm test -- changed` runs only what your changes can affect.
import { runChangedSteps } from './changed-steps.mjs';
import { setUpTests } from './install.mjs';
import { runSteps } from './run-steps.mjs';
import { changedStages, longStages, quickStages, releaseStages } from './steps.mjs';

await setUpTests();
const words = process.argv.slice(2);
const wanted = words.filter((word) => word !== 'changed');

if (words.includes('changed')) process.exitCode = await runChangedSteps(changedStages, wanted);
else if (wanted.length === 0) process.exitCode = await runSteps(quickStages, wanted);
else process.exitCode = await runSteps([...quickStages, ...longStages, ...releaseStages], wanted);

if (words.length === 0)
  console.log(`
"npm run test:long" adds the tests for the design tool, the lab, card import,
sync and our own tooling, the other browser tests, the long searches and the
check for unused code.`);
