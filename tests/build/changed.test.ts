/** What `npm test -- changed` chooses, in a small repository of its own. */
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

const READS = "import { readFileSync } from 'node:fs';";
const project = {
  '.gitignore': 'dist',
  'package.json': '{}',
  'README.md': '',
  'content/course/track.json': '{}',
  'authoring/read-content.ts': READS,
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
  // In two parts, so that this file itself does not seem to import by a pattern.
  'tests/simulation/protocols/all.test.ts': [
    'import.meta',
    "glob<object>('../../../src/simulation/protocols/**/*.ts');",
  ].join('.'),
  'tests/view/ui/contrast.test.ts': READS,
  'tests/docs/references.test.ts': READS,
  'tests/support/every-test.ts': "import './seed.ts';",
  'tests/support/seed.ts': '',
};
/** It is in no list, so it may read anything. */
const always = 'tests/docs/references.test.ts';

let root: string;
const git = (...words: string[]) =>
  execFileSync(
    'git',
    ['-c', 'user.name=Test', '-c', 'user.email=test@example.com', '-c', 'commit.gpgsign=false', ...words],
    { cwd: root, stdio: 'pipe' },
  );

function write(file: string, text = '\n'): void {
  mkdirSync(dirname(join(root, file)), { recursive: true });
  writeFileSync(join(root, file), text, { flag: 'a' });
}

function commit(): void {
  git('add', '.');
  git('commit', '--no-verify', '-m', 'Change something');
}

function planAfter(...changed: string[]): TestPlan {
  for (const file of changed) write(file);
  return planOfWorkTree(root)!;
}

const stepsOf = (plan: TestPlan) => plannedStages(changedStages, plan).flat(2);
const namesOf = (plan: TestPlan) => stepsOf(plan).map(({ name }) => name);
const namesOfRelease = chosenSteps(releaseStages, []).map(({ name }) => name);

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'changed-'));
  for (const [file, text] of Object.entries(project)) write(file, text);
  git('init', '--initial-branch=main');
  commit();
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

test('on a branch, its commits, its edits and its new files count, but not what main has gained since', () => {
  git('switch', '-c', 'work');
  git('mv', 'src/base/sum.ts', 'src/base/total.ts');
  commit();
  git('switch', 'main');
  write('src/simulation/protocols/raft.ts');
  commit();
  expect(planOfWorkTree(root)).toBeUndefined();
  git('switch', 'work');
  for (const file of ['README.md', 'docs/größe.md', 'dist/ignored.js']) write(file);
  expect(listChangedFiles(root)).toEqual(['README.md', 'docs/größe.md', 'src/base/sum.ts', 'src/base/total.ts']);
});

test('without a branch main, the error says what to run instead', () => {
  git('branch', '--move', 'trunk');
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
])('a change of %s runs the quick tests that import or read it', (file, tests) => {
  expect(planAfter(file).filesOf.source?.toSorted()).toEqual([...tests, always].toSorted());
});

test('a deleted file runs the tests that still import it, and a deleted test is not asked for', () => {
  for (const file of ['src/base/sum.ts', 'tests/base/sum.test.ts']) rmSync(join(root, file));
  expect(planAfter().filesOf.source).toEqual([always, 'tests/view/screens/today.test.tsx']);
});

test('a document needs no check of the code, and the course needs its own check', () => {
  expect(namesOf(planAfter('README.md'))).toEqual(['format', 'source']);
  expect(namesOf(planAfter('content/course/track.json'))).toEqual(['format', 'content', 'source']);
});

test('a screen gets the checks of the code, with a lint of its users, and leaves the built site to the full run', async () => {
  const plan = planAfter('src/view/screens/today/today-screen.tsx');
  expect(plan.unaffected).toEqual(['content']);
  expect(plan.postponed).toEqual(['build', 'what is shipped', 'end to end: the learning loop']);
  const commandOf = async (step: string) =>
    stepsOf(plan)
      .find(({ name }) => name === step)
      ?.command();
  expect((await commandOf('lint'))?.slice(-2)).toEqual([
    'src/view/screens/today/today-screen.tsx',
    'tests/view/screens/today.test.tsx',
  ]);
  expect((await commandOf('source'))?.slice(-2)).toEqual([always, 'tests/view/screens/today.test.tsx']);
});

test('a change of the build runs the build, and one of the learning loop runs that loop', () => {
  expect(planAfter('build/icons.ts').postponed).toEqual(['end to end: the learning loop']);
  expect(planAfter('tests/e2e/learning-loop.spec.ts').postponed).toEqual([]);
});

test('a change of what every test loads runs all tests, and a change of the packages runs all steps', () => {
  const plan = planAfter('tests/support/seed.ts');
  expect(namesOf(plan)).toContain('source');
  expect(plan.filesOf.source).toBeUndefined();
  expect(planAfter('package.json')).toEqual({
    unaffected: [],
    postponed: [],
    filesOf: {},
    releaseParts: expect.arrayContaining(namesOfRelease),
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
  ['tests/support/pinned-course.ts', ['an added module']],
  ['docs/how-to/add-a-drill.md', ['samples of the guides']],
])('a change of %s names the parts of a release that it affects', (file, parts) => {
  expect(planAfter(file).releaseParts).toEqual(parts);
});

test.each([
  ['content/step.json', '{"text":"Keep it."}', '{"rev":"1.1","text":"Retain it."}', false],
  ['content/card.json', '{"paragraph":"a#b","answer":"Keep it."}', '{"paragraph":"a#b","answer":"Retain it."}', false],
  ['content/step.json', '{"answer":"one"}', '{"answer":"two"}', true],
  ['content/step.json', '{"summary":{"label":"A"}}', '{"summary":{"label":"Server A"}}', true],
  ['content/step.json', '{"text":"Keep it."}', '{"text":', true],
  ['docs/how-to/guide.md', 'Run `npm test`.', 'Now type `npm test`.', false],
  ['docs/how-to/guide.md', 'Run `npm test`.', 'Run `npm start`.', true],
])('in %s, a change from %s to %s asks for parts of a release: %s', (file, before, after, isAsked) => {
  git('switch', 'main');
  write(file, before);
  commit();
  writeFileSync(join(root, file), after);
  expect(planOfWorkTree(root)!.releaseParts.length > 0).toBe(isAsked);
});

test('the parts of a release are named in a command that runs them', () => {
  expect(descriptionOf(planAfter('README.md'))).toContain('no part of "npm run test:release"');
  expect(descriptionOf(planAfter('src/base/random.ts', 'content/course/new.json'))).toContain(
    'npm run test:release -- "whole walks" "whole walks in webkit" "slow proofs"',
  );
});

test('a plan names only steps that exist', () => {
  const { unaffected, postponed, filesOf } = planAfter('README.md');
  const names = changedStages.flat(2).map(({ name }) => name);
  expect(names).toEqual(expect.arrayContaining([...unaffected, ...postponed, ...Object.keys(filesOf)]));
  expect(namesOfRelease).toEqual(expect.arrayContaining([...planAfter('package.json').releaseParts]));
});
