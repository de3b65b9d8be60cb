/** Implements `npm run content:drills`, which stores the design models' answers for the drills' configurations. */
import { writeFileSync } from 'node:fs';
import { drillRunsPath, searchDrillRuns } from '../prove/drill-runs.ts';

const json = JSON.stringify(searchDrillRuns(), null, 2);
// The regex collapses each array of numbers onto one line.
writeFileSync(drillRunsPath, `${json.replaceAll(/\s+(?=-?\d+,?\n)|(?<=\d)\s+(?=\])/g, '')}\n`);
