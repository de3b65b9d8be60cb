import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };

const workflow = readFileSync('.github/workflows/all-tests.yml', 'utf8');
const jobs = Array.from(workflow.matchAll(/^ +node: '?(.+?)'?\n +command: (.+)$/gm), ([, node, command = '']) => ({
  node,
  command,
}));
const commands = [...new Set(jobs.map(({ command }) => command))];

/** The workflows run this command after `npm test`. */
const FOLLOW_UP_COMMAND = 'npm run test:long -- unused tooling';

const steps = Object.keys(manifest.scripts).filter((name) => /^(quick|long|release):/.test(name));
const findSteps = (word: string): readonly string[] => steps.filter((name) => name.includes(word));

function listCommandSteps(command: string): readonly string[] {
  if (command === 'npm test') return [...findSteps('quick:'), ...listCommandSteps(FOLLOW_UP_COMMAND)];
  return command.replace('npm run test:long -- ', '').split(' ').flatMap(findSteps);
}

test('the long suite is split into two jobs, and together the commands run every step once', () => {
  expect(workflow).toContain('- run: HOME=/root ${{ matrix.command }}');
  expect(commands.filter((command) => command.includes('test:long'))).toHaveLength(2);
  expect(commands.flatMap(listCommandSteps).toSorted()).toEqual(['quick:', 'long:'].flatMap(findSteps).toSorted());
});

test('the quick tests run on the oldest Node that the package allows, and on the newest', () => {
  const { engines } = JSON.parse(readFileSync('package.json', 'utf8'));
  expect(workflow).toContain('image: node:${{ matrix.node }}-bookworm');
  const versions = jobs.filter(({ command }) => command === 'npm test').map(({ node }) => node);
  expect(versions).toEqual([/\d+\.\d+/.exec(engines.node)?.[0], 'current']);
});

test('every OS and Node version also runs Knip and the tests for the optional features and the tooling', () => {
  expect(listCommandSteps(FOLLOW_UP_COMMAND)).toEqual(['long:unused', 'long:source-of-features-and-tooling']);
  const step = `${FOLLOW_UP_COMMAND}\n        if: \${{ !cancelled()`;
  expect(workflow).toContain(`${step} && matrix.command == 'npm test' }}`);
  expect(readFileSync('.github/workflows/tests.yml', 'utf8')).toContain(`${step} }}`);
});

test('the weekly workflow runs the release suite', () => {
  expect(readFileSync('.github/workflows/weekly.yml', 'utf8')).toMatch(/run: .*npm run test:release$/m);
});

test('only the weekly workflow fetches the history, which it needs to build the last release', () => {
  const withHistory = readdirSync('.github/workflows').filter((name) =>
    readFileSync(`.github/workflows/${name}`, 'utf8').includes('fetch-depth: 0'),
  );
  expect(withHistory).toEqual(['weekly.yml']);
});

test('every action is pinned to a commit, and to the same commit in every workflow', () => {
  const workflows = readdirSync('.github/workflows').map((name) => readFileSync(`.github/workflows/${name}`, 'utf8'));
  const actions = [...new Set(workflows.join('').match(/(?<=uses: )\w\S+/g))];
  for (const action of actions) expect(action).toMatch(/@[\da-f]{40}$/);
  expect(new Set(actions.map((action) => action.split('@')[0])).size).toBe(actions.length);
});

test('the weekly workflow caches the sites in the home folder that its tests use', () => {
  const text = readFileSync('.github/workflows/weekly.yml', 'utf8');
  expect(text).toContain(`path: ${/HOME=(\S+)/.exec(text)?.[1]}/.cache/quorum/sites`);
});

test('Pages publishes the course set in the repository’s variables, and never after a failed test or build', () => {
  const text = readFileSync('.github/workflows/pages.yml', 'utf8');
  expect(text).toMatch(/run: npm run export -- site\n +env:\n.*\n +COURSE: \$\{\{ vars\.COURSE \}\}/);
  expect(text).toMatch(/run: npm run content:check\n +env:\n +COURSE: \$\{\{ vars\.COURSE \}\}\n.*upload-pages/);
  expect(text).toContain("  tests:\n    if: vars.COURSE == '' || vars.COURSE == 'distributed-systems'");
  expect(text).toContain(
    `needs.build.result == 'success' && contains(fromJSON('["success", "skipped"]'), needs.tests.result)`,
  );
});
