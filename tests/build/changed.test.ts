/** Tests which steps and files `npm test -- changed` selects, using a small temporary repository. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { listChangedFiles } from '#build/changes/changed-files.ts';
import { planOfWorkTree, type TestPlan } from '#build/changes/test-plan.ts';
import { descriptionOf, plannedStages } from '#build/commands/changed-steps.mjs';
import { chosenSteps } from '#build/commands/run-steps.mjs';
import { changedStages, releaseStages } from '#build/commands/steps.mjs';

const FS_IMPORT = "import { readFileSync } from 'node:fs';";
const projectFiles = {
  '.gitignore': 'dist',
  'package.json': '{}',
  'README.md': '',
  'content/course/track.json': '{}',
  'authoring/read-content.ts': FS_IMPORT,
  'build/check-content.ts': "import '#authoring/read-content.ts';",
  'src/base/sum.ts': '',
  'src/view/ui/styles/tokens.css': '',
  'src/view/screens/today/today.module.css': '',
  'src/view/screens/today/today-screen.tsx': "import '#base/sum.ts'; import './today.module.css';",
  'src/base/random.ts': '',
  'src/simulation/protocols/raft.ts': "import '#base/random.ts';",
  'tests/base/sum.test.ts': "import '#base/sum.ts';",
  'tests/base/sum.slow.test.ts': "import '#base/sum.ts';",
  'tests/simulation/raft.release.test.ts': "import '#simulation/protocols/raft.ts';",
  'tests/long/screen-reader.spec.ts': "import './keys.ts'; import '#base/sum.ts';",
  'tests/long/keys.ts': '',
  'tests/base/types.test.ts': "import type { Sum } from '#base/sum.ts';",
  'tests/view/screens/today.test.tsx': "await import('#view/screens/today/today-screen.tsx');",
  'tests/authoring/course.test.ts': "import '#authoring/read-content.ts';",
  // Split in two, so that this test file doesn't appear to have a glob import itself.
  'tests/simulation/protocols/all.test.ts': [
    'import.meta',
    "glob<object>('../../../src/simulation/protocols/**/*.ts');",
  ].join('.'),
  'tests/view/ui/contrast.test.ts': FS_IMPORT,
  'tests/docs/references.test.ts': FS_IMPORT,
  'tests/support/every-test.ts': "import './seed.ts';",
  'tests/support/seed.ts': '',
};
/** This test isn't listed in `build/changes/files-read.ts`, so it's assumed to read everything and always runs. */
const ALWAYS_RUN_TEST = 'tests/docs/references.test.ts';

let root: string;
const runGit = (...args: string[]) =>
  execFileSync(
    'git',
    ['-c', 'user.name=Test', '-c', 'user.email=test@example.com', '-c', 'commit.gpgsign=false', ...args],
    { cwd: root, stdio: 'pipe' },
  );

function appendToFile(file: string, text = '\n'): void {
  mkdirSync(dirname(join(root, file)), { recursive: true });
  writeFileSync(join(root, file), text, { flag: 'a' });
}

function commitAll(): void {
  runGit('add', '.');
  runGit('commit', '--no-verify', '-m', 'Change something');
}

function planAfterChanging(...changedFiles: string[]): TestPlan {
  for (const file of changedFiles) appendToFile(file);
  return planOfWorkTree(root)!;
}

const listPlannedSteps = (plan: TestPlan) => plannedStages(changedStages, plan).flat(2);
const listPlannedStepNames = (plan: TestPlan) => listPlannedSteps(plan).map(({ name }) => name);
const releaseStepNames = chosenSteps(releaseStages, []).map(({ name }) => name);

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'changed-'));
  for (const [file, text] of Object.entries(projectFiles)) appendToFile(file, text);
  runGit('init', '--initial-branch=main');
  commitAll();
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

test('a branch’s commits, edits and new files count as changes, but later commits on main don’t', () => {
  runGit('switch', '-c', 'work');
  runGit('mv', 'src/base/sum.ts', 'src/base/total.ts');
  commitAll();
  runGit('switch', 'main');
  appendToFile('src/simulation/protocols/raft.ts');
  commitAll();
  expect(planOfWorkTree(root)).toBeUndefined();
  runGit('switch', 'work');
  for (const file of ['README.md', 'docs/größe.md', 'dist/ignored.js']) appendToFile(file);
  expect(listChangedFiles(root)).toEqual(['README.md', 'docs/größe.md', 'src/base/sum.ts', 'src/base/total.ts']);
});

test('without a main branch, the error says what to run instead', () => {
  runGit('branch', '--move', 'trunk');
  expect(() => planOfWorkTree(root)).toThrow('Run "npm test" instead');
});

test.each([
  ['src/base/sum.ts', ['tests/base/sum.test.ts', 'tests/view/screens/today.test.tsx']],
  ['src/view/screens/today/today.module.css', ['tests/view/screens/today.test.tsx']],
  ['src/view/ui/styles/tokens.css', ['tests/view/ui/contrast.test.ts']],
  ['content/course/track.json', ['tests/authoring/course.test.ts']],
  ['src/simulation/protocols/new-protocol.ts', ['tests/simulation/protocols/all.test.ts']],
  ['src/base/random.ts', ['tests/simulation/protocols/all.test.ts']],
  ['tests/base/new.test.ts', ['tests/base/new.test.ts']],
  ['README.md', []],
])('a change to %s runs the quick tests that import or read it', (file, tests) => {
  expect(planAfterChanging(file).filesOf.source?.toSorted()).toEqual([...tests, ALWAYS_RUN_TEST].toSorted());
});

test('deleting a file runs the tests that still import it, but a deleted test isn’t run', () => {
  for (const file of ['src/base/sum.ts', 'tests/base/sum.test.ts']) rmSync(join(root, file));
  expect(planAfterChanging().filesOf.source).toEqual([ALWAYS_RUN_TEST, 'tests/view/screens/today.test.tsx']);
});

test('a docs change skips the static code checks, and a course change also runs the content check', () => {
  expect(listPlannedStepNames(planAfterChanging('README.md'))).toEqual(['format', 'source']);
  expect(listPlannedStepNames(planAfterChanging('content/course/track.json'))).toEqual(['format', 'content', 'source']);
});

test('a screen change runs the static checks, lints its importers and postpones the built site’s steps', async () => {
  const plan = planAfterChanging('src/view/screens/today/today-screen.tsx');
  expect(plan.unaffected).toEqual(['content']);
  expect(plan.postponed).toEqual(['build', 'what is shipped', 'end to end: the learning loop']);
  const getStepCommand = async (stepName: string) =>
    listPlannedSteps(plan)
      .find(({ name }) => name === stepName)
      ?.command();
  expect((await getStepCommand('lint'))?.slice(-2)).toEqual([
    'src/view/screens/today/today-screen.tsx',
    'tests/view/screens/today.test.tsx',
  ]);
  expect((await getStepCommand('source'))?.slice(-2)).toEqual([ALWAYS_RUN_TEST, 'tests/view/screens/today.test.tsx']);
});

test('a change to the build runs the build, and a change to the learning loop test runs that test', () => {
  expect(planAfterChanging('build/icons.ts').postponed).toEqual(['end to end: the learning loop']);
  expect(planAfterChanging('tests/e2e/learning-loop.spec.ts').postponed).toEqual([]);
});

test('a change to the shared test setup runs every test, and a change to the packages runs every step', () => {
  const plan = planAfterChanging('tests/support/seed.ts');
  expect(listPlannedStepNames(plan)).toContain('source');
  expect(plan.filesOf.source).toBeUndefined();
  expect(planAfterChanging('package.json')).toEqual({
    unaffected: [],
    postponed: [],
    filesOf: {},
    releaseParts: expect.arrayContaining(releaseStepNames),
  });
});

test.each([
  ['README.md', []],
  ['src/base/sum.ts', []],
  ['src/base/random.ts', ['slow proofs']],
  ['content/course/new.json', ['whole walks', 'whole walks in webkit']],
  ['src/view/screens/today/today.module.css', ['whole walks']],
  ['tests/long/keys.ts', ['the screen reader']],
  ['examples/module/module.json', ['an added module', 'other courses']],
  ['examples/moon/track.json', ['other courses']],
  ['examples/puzzle/two-crowns.json', ['samples of the guides']],
  ['examples/section/check/one-day-each.json', ['samples of the guides', 'an added module']],
  ['tests/support/pinned-course.ts', ['an added module']],
  ['docs/how-to/add-a-drill.md', ['samples of the guides']],
])('a change to %s lists the release steps that it affects', (file, releaseSteps) => {
  expect(planAfterChanging(file).releaseParts).toEqual(releaseSteps);
});

test.each([
  ['content/step.json', '{"text":"Keep it."}', '{"rev":"1.1","text":"Retain it."}', false],
  ['content/card.json', '{"paragraph":"a#b","answer":"Keep it."}', '{"paragraph":"a#b","answer":"Retain it."}', false],
  ['content/step.json', '{"answer":"one"}', '{"answer":"two"}', true],
  ['content/step.json', '{"summary":{"label":"A"}}', '{"summary":{"label":"Server A"}}', true],
  ['content/step.json', '{"text":"Keep it."}', '{"text":', true],
  ['docs/how-to/guide.md', 'Run `npm test`.', 'Now type `npm test`.', false],
  ['docs/how-to/guide.md', 'Run `npm test`.', 'Run `npm start`.', true],
])('in %s, a change from %s to %s affects release steps: %s', (file, before, after, affectsRelease) => {
  runGit('switch', 'main');
  appendToFile(file, before);
  commitAll();
  writeFileSync(join(root, file), after);
  expect(planOfWorkTree(root)!.releaseParts.length > 0).toBe(affectsRelease);
});

test('the plan’s description includes a command that runs the affected release steps', () => {
  expect(descriptionOf(planAfterChanging('README.md'))).toContain('no part of "npm run test:release"');
  expect(descriptionOf(planAfterChanging('src/base/random.ts', 'content/course/new.json'))).toContain(
    'npm run test:release -- "whole walks" "whole walks in webkit" "slow proofs"',
  );
});

test('a plan only names steps that exist', () => {
  const { unaffected, postponed, filesOf } = planAfterChanging('README.md');
  const names = changedStages.flat(2).map(({ name }) => name);
  expect(names).toEqual(expect.arrayContaining([...unaffected, ...postponed, ...Object.keys(filesOf)]));
  expect(releaseStepNames).toEqual(expect.arrayContaining([...planAfterChanging('package.json').releaseParts]));
});
