import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { chosenSteps, type TestStep } from '#build/commands/run-steps.mjs';
import { longStages, quickStages, releaseStages } from '#build/commands/steps.mjs';

const workflow = readFileSync('.github/workflows/all-tests.yml', 'utf8');
const jobs = Array.from(workflow.matchAll(/^ +node: '?(.+?)'?\n +command: (.+)$/gm), ([, node, command = '']) => ({
  node,
  command,
}));
const commands = [...new Set(jobs.map(({ command }) => command))];

const afterQuickTests = 'npm run test:long -- unused tooling';

function stepsOf(command: string): readonly TestStep[] {
  if (command === 'npm test') return [...chosenSteps(quickStages, []), ...stepsOf(afterQuickTests)];
  expect(command).toMatch(/^npm run test:long --( '[^']+'| \w+)+$/);
  const words = Array.from(command.matchAll(/(?<= -- .*)('[^']+'|\w+)/g), ([word]) => word.replaceAll("'", ''));
  return chosenSteps([...longStages, ...releaseStages], words);
}

const namesOf = (steps: readonly TestStep[]): readonly string[] => steps.map(({ name }) => name).toSorted();

test('the long run has two jobs, and the commands together run every step once', () => {
  expect(workflow).toContain('- run: HOME=/root ${{ matrix.command }}');
  expect(commands.filter((command) => command.includes('test:long'))).toHaveLength(2);
  expect(namesOf(commands.flatMap(stepsOf))).toEqual(namesOf([...quickStages, ...longStages].flat(2)));
});

test('the quick tests run on the oldest Node that the package allows, and on the newest', () => {
  const { engines } = JSON.parse(readFileSync('package.json', 'utf8'));
  expect(workflow).toContain('image: node:${{ matrix.node }}-bookworm');
  const versions = jobs.filter(({ command }) => command === 'npm test').map(({ node }) => node);
  expect(versions).toEqual([/\d+\.\d+/.exec(engines.node)?.[0], 'current']);
});

test('every system and Node version also runs Knip and the tests of the optional features and the tooling', () => {
  expect(namesOf(stepsOf(afterQuickTests))).toEqual(['source of the optional features and tooling', 'unused code']);
  const step = `${afterQuickTests}\n        if: \${{ !cancelled()`;
  expect(workflow).toContain(`${step} && matrix.command == 'npm test' }}`);
  expect(readFileSync('.github/workflows/tests.yml', 'utf8')).toContain(`${step} }}`);
});

test('the weekly workflow runs the tests of a release', () => {
  expect(readFileSync('.github/workflows/weekly.yml', 'utf8')).toMatch(/run: .*npm run test:release$/m);
});

test.each(['all-tests', 'tests', 'weekly'])('%s.yml fetches the history whenever it checks out', (name) => {
  const text = readFileSync(`.github/workflows/${name}.yml`, 'utf8');
  expect(text.match(/fetch-depth: 0/g)).toHaveLength(text.split('actions/checkout@').length - 1);
});

test('every action is named by a commit, and by the same one in all workflows', () => {
  const texts = readdirSync('.github/workflows').map((name) => readFileSync(`.github/workflows/${name}`, 'utf8'));
  const used = [...new Set(texts.join('').match(/(?<=uses: )\w\S+/g))];
  for (const action of used) expect(action).toMatch(/@[\da-f]{40}$/);
  expect(new Set(used.map((action) => action.split('@')[0])).size).toBe(used.length);
});

test.each(['all-tests', 'weekly'])('%s.yml caches the sites in the home folder that its tests use', (name) => {
  const text = readFileSync(`.github/workflows/${name}.yml`, 'utf8');
  expect(text).toContain(`path: ${/HOME=(\S+)/.exec(text)?.[1]}/.cache/quorum/sites`);
});

test('Pages publishes the course that the repository names, and never after a failed test or build', () => {
  const text = readFileSync('.github/workflows/pages.yml', 'utf8');
  expect(text).toMatch(/run: npm run export -- site\n +env:\n.*\n +COURSE: \$\{\{ vars\.COURSE \}\}/);
  expect(text).toMatch(/run: npm run content:check\n +env:\n +COURSE: \$\{\{ vars\.COURSE \}\}\n.*upload-pages/);
  expect(text).toContain("  tests:\n    if: vars.COURSE == '' || vars.COURSE == 'distributed-systems'");
  expect(text).toContain(
    `needs.build.result == 'success' && contains(fromJSON('["success", "skipped"]'), needs.tests.result)`,
  );
});
