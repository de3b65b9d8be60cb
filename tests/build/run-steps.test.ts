import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeEach, expect, test, vi } from 'vitest';
import { runChangedSteps } from '#build/commands/changed-steps.mjs';
import { print, withProgress } from '#build/commands/progress.mjs';
import { chosenSteps, runSteps, type Stage, type TestStep, type Verdict } from '#build/commands/run-steps.mjs';
import { changedStages, longStages, quickStages } from '#build/commands/steps.mjs';

const logFolder = mkdtempSync(join(tmpdir(), 'steps-'));
afterAll(() => rmSync(logFolder, { recursive: true }));
beforeEach(() => void vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] }));
afterEach(() => void vi.useRealTimers());

const createNodeStep = (name: string, code: string): TestStep => ({
  name,
  command: () => [process.execPath, '-e', code],
});
const createStepWithVerdict = (name: string, verdict: Verdict): TestStep => ({ name, command: () => verdict });

/** Returns code that reports these results the same way as our test reporters. */
const buildReportingCode = (...results: readonly object[]): string =>
  `import('./build/commands/test-results.mjs').then(({ notePlan, noteResult }) => {
    notePlan({ total: 20, unit: 'files' });
    for (const result of ${JSON.stringify(results).replaceAll('"', "'")})
      noteResult({ file: 'a.test.ts', ms: 0, passed: 0, failed: 0, skipped: 0, ...result });
  })`.replaceAll('\n', '');

/** Runs the steps, and returns the exit status and the printed lines, without durations or blank lines. */
async function runAndCapture(stages: readonly Stage[], ...stepFilters: string[]) {
  const outputChunks: string[] = [];
  const status = await runSteps(stages, stepFilters, {
    stream: { write: (text) => outputChunks.push(text) },
    logFolder,
  });
  const lines = outputChunks
    .join('\n')
    .replaceAll(/ +\d+\.\d s +/g, ' ')
    .split('\n');
  return { status, lines: lines.filter(Boolean) };
}

test('lanes run in parallel, and a step’s log can be read while it runs', async () => {
  // Each step only finishes once the other step's log says that it has started.
  const createWaitingStep = (name: string, otherName: string) => {
    const quotedLogPath = `'${join(logFolder, `${otherName}.log`).replaceAll('\\', '/')}'`;
    const hasStartedExpression = `fs.existsSync(${quotedLogPath}) && fs.readFileSync(${quotedLogPath}, 'utf8').includes('started')`;
    return createNodeStep(name, `console.log('started'); while (!(${hasStartedExpression}));`);
  };
  const { status, lines } = await runAndCapture([
    [[createWaitingStep('left', 'right')], [createWaitingStep('right', 'left')]],
  ]);
  expect(status).toBe(0);
  expect(lines.at(-1)).toBe('Steps: 2 passed, 0 failed');
});

test('each step prints one line, plus its output if it fails, before the next step starts', async () => {
  const passingStep = createNodeStep('quiet', "console.log('all is well')");
  const failingStep = createNodeStep(
    'wrong',
    "console.log(' \\u2713 a test that passes'); console.error('1 is not 2'); process.exitCode = 3",
  );
  const { status, lines } = await runAndCapture([
    [[passingStep, failingStep, createStepWithVerdict('next', 'passed')]],
  ]);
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

test('a step that can’t start fails with the reason, and the run continues', async () => {
  const missingProgramStep = { name: 'missing', command: () => ['no-such-program-of-quorum'] };
  const rejectingStep = { name: 'unprepared', command: () => Promise.reject(new Error('There is no browser.')) };
  const { status, lines } = await runAndCapture([
    [[missingProgramStep, rejectingStep]],
    [[createStepWithVerdict('last', 'passed')]],
  ]);
  expect(status).toBe(1);
  expect(lines).toContain('There is no browser.');
  expect(lines.slice(-2)).toEqual(['Failed: missing, unprepared', 'Steps: 1 passed, 2 failed']);
});

test('a skipped step doesn’t count as passed, and the run ends with the test counts', async () => {
  const vitestStep = createNodeStep('source', buildReportingCode({ passed: 4 }, { passed: 5, skipped: 2 }));
  const playwrightStep = createNodeStep('browser', buildReportingCode({ passed: 8, skipped: 3 }));
  const { status, lines } = await runAndCapture([
    [[vitestStep, playwrightStep, createStepWithVerdict('webkit', 'skipped')]],
  ]);
  expect(status).toBe(0);
  expect(lines.slice(1, 4)).toEqual([
    'passed source (skipped tests: 2)',
    'passed browser (skipped tests: 3)',
    'skipped webkit',
  ]);
  expect(lines.slice(-2)).toEqual(['Steps: 2 passed, 0 failed, 1 skipped', 'Tests: 17 passed, 0 failed, 5 skipped']);
});

test('when the output is piped, a plain line reports the progress of the running steps', async () => {
  const command = (): Verdict => {
    const env = { ...process.env, TEST_RESULTS: join(logFolder, 'slow.results') };
    execFileSync(process.execPath, ['-e', buildReportingCode({ passed: 3 }, { failed: 1 })], { env });
    vi.advanceTimersToNextTimer();
    return 'FAILED';
  };
  const { lines } = await runAndCapture([[[createStepWithVerdict('first', 'passed'), { name: 'slow', command }]]]);
  expect(lines.slice(1, 4)).toEqual(['passed first', 'running     15 s  slow (2/20 files, 1 failed)', 'FAILED slow']);
  expect(vi.getTimerCount()).toBe(0);
});

test('on a terminal, progress fits on one line, which is cleared before other output and at the end', async () => {
  vi.stubEnv('TERM', 'xterm');
  let output = '';
  const stream = { isTTY: true, columns: 24, write: (chunk: string) => (output += chunk) };
  const work = withProgress(stream, () => 'types, build', Promise.resolve());
  vi.advanceTimersToNextTimer();
  print(stream, 'passed');
  await work;
  expect(output.split('\r\u001B[K')).toEqual(['', 'running      1 s  types', 'passed\n', '']);
});

test('arguments select steps by name, including steps that only run on request', async () => {
  const stages = [
    [[createStepWithVerdict('types', 'passed'), { ...createStepWithVerdict('extra', 'FAILED'), isOnRequest: true }]],
  ];
  expect((await runAndCapture(stages)).lines.at(-1)).toBe('Steps: 1 passed, 0 failed');
  expect((await runAndCapture(stages, 'ext')).lines.at(-1)).toBe('Steps: 0 passed, 1 failed');
  expect(await runAndCapture(stages, 'typo')).toEqual({
    status: 1,
    lines: ['Unknown step typo. Available steps:', '  types', '  extra'],
  });
});

test('an unknown step name is rejected even alongside a valid one, including after "changed"', async () => {
  const stages = [[[createStepWithVerdict('format', 'passed')]]];
  const lines = ['Unknown step typecheck. Available steps:', '  format'];
  expect(await runAndCapture(stages, 'typecheck', 'format')).toEqual({ status: 1, lines });
  const errorSpy = vi.spyOn(console, 'error').mockReturnValue();
  expect(await runChangedSteps(stages, ['typecheck', 'format'])).toBe(1);
  expect(errorSpy).toHaveBeenCalledWith(lines.join('\n'));
});

test('a shared prerequisite runs first and only once, even if it isn’t named, and its failure fails its dependants', async () => {
  const siteStep = createStepWithVerdict('site', 'passed');
  const brokenSiteStep = createStepWithVerdict('broken site', 'FAILED');
  const createDependentStep = (name: string, prerequisite: TestStep): TestStep => ({
    ...createStepWithVerdict(name, 'passed'),
    needs: [prerequisite],
  });
  const stages = [
    [[createDependentStep('walk', siteStep)], [createDependentStep('update', siteStep)]],
    [[createDependentStep('sync', brokenSiteStep)]],
  ];
  expect((await runAndCapture(stages, 'walk', 'update')).lines.slice(1, -2)).toEqual([
    'passed site',
    'passed walk',
    'passed update',
  ]);
  expect((await runAndCapture(stages, 'sync')).lines.slice(1, 4)).toEqual([
    'FAILED broken site',
    'FAILED sync',
    'It needs "broken site".',
  ]);
});

test('the run ends by listing the ten slowest files, with each file’s test times added up', async () => {
  const singleResults = Array.from({ length: 11 }, (_, index) => ({ file: `${index}.test.ts`, ms: index * 1000 }));
  const repeatedResult = { file: 'twice.spec.ts', ms: 6000 };
  const { lines } = await runAndCapture([
    [
      [
        createNodeStep('node', buildReportingCode(...singleResults)),
        createNodeStep('browser', buildReportingCode(repeatedResult, repeatedResult)),
      ],
    ],
  ]);
  const slowestFiles = lines.slice(lines.indexOf('Slowest files:') + 1, -3).map((line) => line.trim());
  expect(slowestFiles).toEqual(['twice.spec.ts', ...[10, 9, 8, 7, 6, 5, 4, 3, 2].map((index) => `${index}.test.ts`)]);
});

test('every tag that the everyday suites skip has a release step that runs it', () => {
  const releaseTags =
    readFileSync('tests/e2e/support/release-tags.ts', 'utf8').match(/(?<=tagForReleaseStep\(')[^']+/g) ?? [];
  const tagsWithSteps = readFileSync('build/commands/steps.mjs', 'utf8').match(/(?<=tagged\('[^']+', ')[^']+/g) ?? [];
  expect(tagsWithSteps.toSorted()).toEqual([...releaseTags, '@walk'].toSorted());
});

test('"source" runs each quick test in exactly one of its two steps, and "changed" can select any of them', async () => {
  const listTestFiles = async ({ command, env }: TestStep) => {
    const args = ['node_modules/vitest/vitest.mjs', 'list', '--filesOnly', ...(await command()).slice(2)];
    const options = { env: { ...process.env, TEST_GROUP: '', ...env }, encoding: 'utf8' } as const;
    return execFileSync(process.execPath, args, options).match(/tests\/\S+/g) ?? [];
  };
  const steps = chosenSteps([...quickStages, ...longStages, ...changedStages], ['source']);
  const [coreFiles = [], otherFiles = [], allFiles = []] = await Promise.all(steps.map(listTestFiles));
  expect([...coreFiles, ...otherFiles].toSorted()).toEqual(allFiles.toSorted());
  expect(coreFiles).toContain('tests/authoring/course.test.ts');
  expect(otherFiles).toEqual(
    expect.arrayContaining(['tests/authoring/lint/cards.test.ts', 'tests/optional/sync/worker/sync.test.ts']),
  );
});
