// `npm test`: installs what is missing, then runs the quick steps. `npm test -- types lint` runs only the steps that
// are named, and these may be long ones too.
import { runSteps } from './run-steps.mjs';
import { setUp } from './set-up.mjs';

setUp();
const { quickSteps, longSteps } = await import('./steps.mjs');
const wanted = process.argv.slice(2);

await runSteps(wanted.length === 0 ? quickSteps : [...quickSteps, ...longSteps], wanted);
