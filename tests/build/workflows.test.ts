import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { testSteps } from '#build/commands/test-steps.ts';

const readWorkflow = (name: string): string => readFileSync(`.github/workflows/${name}`, 'utf8');
const commands = [...new Set(readWorkflow('all-tests.yml').match(/(?<= command: ).+/g))];

/** The workflow runs this command after `npm test`. */
const FOLLOW_UP_COMMAND = 'npm run test:long -- unused tooling';

const findSteps = (word: string): readonly string[] => Object.keys(testSteps).filter((name) => name.includes(word));

function listCommandSteps(command: string): readonly string[] {
  if (command === 'npm test') return [...findSteps('quick:'), ...listCommandSteps(FOLLOW_UP_COMMAND)];
  return command.replace('npm run test:long -- ', '').split(' ').flatMap(findSteps);
}

test('together, the jobs for a pull request run every step of the quick and long suites once', () => {
  expect(readWorkflow('all-tests.yml')).toContain(FOLLOW_UP_COMMAND);
  expect(commands.flatMap(listCommandSteps).toSorted()).toEqual(['quick:', 'long:'].flatMap(findSteps).toSorted());
});

test('every action is pinned to a commit, and to the same commit in every workflow', () => {
  const workflows = readdirSync('.github/workflows').map(readWorkflow);
  const actions = [...new Set(workflows.join('').match(/(?<=uses: )\w\S+/g))];
  for (const action of actions) expect(action).toMatch(/@[\da-f]{40}$/);
  expect(new Set(actions.map((action) => action.split('@')[0])).size).toBe(actions.length);
});
