// `npm test`: installs what is missing, then runs the quick steps. `npm test -- types lint` runs only the steps that
// are named, and these may be of any set. `npm test -- changed` runs only what your changes can affect.
import { runChangedSteps } from './changed-steps.mjs';
import { runSteps } from './run-steps.mjs';
import { setUp } from './set-up.mjs';

setUp();
const { quickStages, longStages, releaseStages } = await import('./steps.mjs');
const words = process.argv.slice(2);
const wanted = words.filter((word) => word !== 'changed');

if (words.includes('changed')) process.exitCode = await runChangedSteps(quickStages, wanted);
else if (wanted.length === 0) process.exitCode = await runSteps(quickStages, wanted);
else process.exitCode = await runSteps([...quickStages, ...longStages, ...releaseStages], wanted);
