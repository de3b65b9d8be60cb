import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeEach, expect, test, vi } from 'vitest';
import { runChangedSteps } from '#build/commands/changed-steps.mjs';
import { print, withProgress } from '#build/commands/progress.mjs';
import { chosenSteps, runSteps, type Stage, type TestStep, type Verdict } from '#build/commands/run-steps.mjs';
import { changedStages, longStages, quickStages, releaseStages } from '#build/commands/steps.mjs';

const logFolder = mkdtempSync(join(tmpdir(), 'steps-'));
afterAll(() => rmSync(logFolder, { recursive: true }));
beforeEach(() => void vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] }));
afterEach(() => void vi.useRealTimers());

const node = (name: string, code: string): TestStep => ({ name, command: () => [process.execPath, '-e', code] });
const ends = (name: string, verdict: Verdict): TestStep => ({ name, command: () => verdict });

/** Code that reports results as the reporters do. */
const noting = (...results: readonly object[]): string =>
  `import('./build/commands/test-results.mjs').then(({ notePlan, noteResult }) => {
    notePlan({ total: 20, unit: 'files' });
    for (const result of ${JSON.stringify(results).replaceAll('"', "'")})
      noteResult({ file: 'a.test.ts', ms: 0, passed: 0, failed: 0, skipped: 0, ...result });
  })`.replaceAll('\n', '');

/** The printed lines come without their times, and without empty ones. */
async function run(stages: readonly Stage[], ...wanted: string[]) {
  const texts: string[] = [];
  const status = await runSteps(stages, wanted, { stream: { write: (text) => texts.push(text) }, logFolder });
  const lines = texts
    .join('\n')
    .replaceAll(/ +\d+\.\d s +/g, ' ')
    .split('\n');
  return { status, lines: lines.filter(Boolean) };
}

test('lanes run at the same time, and the log of a step can be read while it runs', async () => {
  // Each step ends only after it has found the first words of the other one in its log.
  const meets = (name: string, other: string) => {
    const log = `'${join(logFolder, `${other}.log`).replaceAll('\\', '/')}'`;
    const hasStarted = `fs.existsSync(${log}) && fs.readFileSync(${log}, 'utf8').includes('started')`;
    return node(name, `console.log('started'); while (!(${hasStarted}));`);
  };
  const { status, lines } = await run([[[meets('left', 'right')], [meets('right', 'left')]]]);
  expect(status).toBe(0);
  expect(lines.at(-1)).toBe('Steps: 2 passed, 0 failed');
});

test('a step gets one line, and a failure also its details, before the next step starts', async () => {
  const quiet = node('quiet', "console.log('all is well')");
  const wrong = node(
    'wrong',
    "console.log(' \\u2713 a test that passes'); console.error('1 is not 2'); process.exitCode = 3",
  );
  const { status, lines } = await run([[[quiet, wrong, ends('next', 'passed')]]]);
  expect(status).toBe(1);
  expect(lines.slice(1)).toEqual([
    'passed quiet',
    'FAILED wrong',
    '1 is not 2',
    'passed next',
    'The steps took in total.',
    'Failed: wrong',
    'Steps: 2 passed, 1 failed',
  ]);
});

test('a step that cannot even start fails with its reason, and the run goes on', async () => {
  const missing = { name: 'missing', command: () => ['no-such-program-of-quorum'] };
  const unprepared = { name: 'unprepared', command: () => Promise.reject(new Error('There is no browser.')) };
  const { status, lines } = await run([[[missing, unprepared]], [[ends('last', 'passed')]]]);
  expect(status).toBe(1);
  expect(lines).toContain('There is no browser.');
  expect(lines.slice(-2)).toEqual(['Failed: missing, unprepared', 'Steps: 1 passed, 2 failed']);
});

test('a skipped step does not count as passed, and the run ends with the number of tests', async () => {
  const inVitest = node('source', noting({ passed: 4 }, { passed: 5, skipped: 2 }));
  const inPlaywright = node('browser', noting({ passed: 8, skipped: 3 }));
  const { status, lines } = await run([[[inVitest, inPlaywright, ends('webkit', 'skipped')]]]);
  expect(status).toBe(0);
  expect(lines.slice(1, 4)).toEqual([
    'passed source (skipped tests: 2)',
    'passed browser (skipped tests: 3)',
    'skipped webkit',
  ]);
  expect(lines.slice(-2)).toEqual(['Steps: 2 passed, 0 failed, 1 skipped', 'Tests: 17 passed, 0 failed, 5 skipped']);
});

test('a piped log gets a plain line that says how far the running steps have got', async () => {
  const command = (): Verdict => {
    const env = { ...process.env, TEST_RESULTS: join(logFolder, 'slow.results') };
    execFileSync(process.execPath, ['-e', noting({ passed: 3 }, { failed: 1 })], { env });
    vi.advanceTimersToNextTimer();
    return 'FAILED';
  };
  const { lines } = await run([[[ends('first', 'passed'), { name: 'slow', command }]]]);
  expect(lines.slice(1, 4)).toEqual(['passed first', 'running     15 s  slow (2/20 files, 1 failed)', 'FAILED slow']);
  expect(vi.getTimerCount()).toBe(0);
});

test('on a terminal, the progress fits on one line, which is cleared for other text and at the end', async () => {
  vi.stubEnv('TERM', 'xterm');
  let text = '';
  const stream = { isTTY: true, columns: 24, write: (more: string) => (text += more) };
  const work = withProgress(stream, () => 'types, build', Promise.resolve());
  vi.advanceTimersToNextTimer();
  print(stream, 'passed');
  await work;
  expect(text.split('\r\u001B[K')).toEqual(['', 'running      1 s  types', 'passed\n', '']);
});

test('words choose steps by their names, including those that run only on request', async () => {
  const stages = [[[ends('types', 'passed'), { ...ends('extra', 'FAILED'), isOnRequest: true }]]];
  expect((await run(stages)).lines.at(-1)).toBe('Steps: 1 passed, 0 failed');
  expect((await run(stages, 'ext')).lines.at(-1)).toBe('Steps: 0 passed, 1 failed');
  expect(await run(stages, 'typo')).toEqual({
    status: 1,
    lines: ['Unknown step typo. Available steps:', '  types', '  extra'],
  });
});

test('a word that names no step is refused beside one that does, also after "changed"', async () => {
  const stages = [[[ends('format', 'passed')]]];
  const lines = ['Unknown step typecheck. Available steps:', '  format'];
  expect(await run(stages, 'typecheck', 'format')).toEqual({ status: 1, lines });
  const error = vi.spyOn(console, 'error').mockReturnValue();
  expect(await runChangedSteps(stages, ['typecheck', 'format'])).toBe(1);
  expect(error).toHaveBeenCalledWith(lines.join('\n'));
});

test('what several steps need runs once and before them, even if it is not named, and they fail without it', async () => {
  const site = ends('site', 'passed');
  const broken = ends('broken site', 'FAILED');
  const needing = (name: string, needed: TestStep): TestStep => ({ ...ends(name, 'passed'), needs: [needed] });
  const stages = [[[needing('walk', site)], [needing('update', site)]], [[needing('sync', broken)]]];
  expect((await run(stages, 'walk', 'update')).lines.slice(1, -2)).toEqual([
    'passed site',
    'passed walk',
    'passed update',
  ]);
  expect((await run(stages, 'sync')).lines.slice(1, 4)).toEqual([
    'FAILED broken site',
    'FAILED sync',
    'It needs "broken site".',
  ]);
});

test('the run ends with the ten files that took longest, with the times of their tests added up', async () => {
  const cheap = Array.from({ length: 11 }, (_, index) => ({ file: `${index}.test.ts`, ms: index * 1000 }));
  const half = { file: 'twice.spec.ts', ms: 6000 };
  const { lines } = await run([[[node('node', noting(...cheap)), node('browser', noting(half, half))]]]);
  const listed = lines.slice(lines.indexOf('Slowest files:') + 1, -3).map((line) => line.trim());
  expect(listed).toEqual(['twice.spec.ts', ...[10, 9, 8, 7, 6, 5, 4, 3, 2].map((index) => `${index}.test.ts`)]);
});

test('a step of a release runs the tests of each tag that a submission leaves out', () => {
  const tags = readFileSync('tests/e2e/support/release-tags.ts', 'utf8').match(/(?<=inStep\(')[^']+/g) ?? [];
  const run = readFileSync('build/commands/steps.mjs', 'utf8').match(/(?<=tagged\('[^']+', ')[^']+/g) ?? [];
  expect(run.toSorted()).toEqual([...tags, '@walk'].toSorted());
});

test('"source" runs each quick test in one of its two steps, and "changed" can choose any of them', async () => {
  const filesOf = async ({ command, env }: TestStep) => {
    const args = ['node_modules/vitest/vitest.mjs', 'list', '--filesOnly', ...(await command()).slice(2)];
    const options = { env: { ...process.env, TEST_GROUP: '', ...env }, encoding: 'utf8' } as const;
    return execFileSync(process.execPath, args, options).match(/tests\/\S+/g) ?? [];
  };
  const steps = chosenSteps([...quickStages, ...longStages, ...changedStages], ['source']);
  const [core = [], rest = [], all = []] = await Promise.all(steps.map(filesOf));
  expect([...core, ...rest].toSorted()).toEqual(all.toSorted());
  expect(core).toContain('tests/authoring/course.test.ts');
  expect(rest).toEqual(
    expect.arrayContaining(['tests/authoring/lint/cards.test.ts', 'tests/device/sync/sync.test.ts']),
  );
});

test('every released name still chooses a step', () => {
  const namesOf = (stages: readonly Stage[]) => stages.flat(2).map(({ name }) => name);
  const quick = ['format', 'types', 'types of the pure folders', 'types of the service worker', 'lint', 'unused code'];
  quick.push(
    'code that only tests use',
    'content',
    'source',
    'build',
    'what is shipped',
    'end to end: the learning loop',
  );
  const long = ['end to end: everything else', 'long searches', 'long runs in chromium', 'a short run of the bench'];
  long.push('every engine: chromium', 'every engine: webkit', 'every engine: firefox');
  // A command also finds the steps of the dearer sets, if they are named.
  expect(namesOf([...quickStages, ...longStages])).toEqual(expect.arrayContaining(quick));
  expect(namesOf([...longStages, ...releaseStages])).toEqual(expect.arrayContaining(long));
});
