/**
 * Follows a queueing model from its parameters in `queues.json`, through `npm run prove -- --queues`, to the built
 * course. A step quotes a model's metric (a "figure" in error messages) with a placeholder such as
 * `{queue:half/latency}`.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { compileFiles } from '#authoring/compile/compile.ts';
import { allSections } from '#authoring/course.ts';
import { formatIssue } from '#authoring/issue.ts';
import { parseCourse } from '#authoring/parse/parse.ts';
import { readContent } from '#authoring/parse/read-content.ts';
import { runSimulation } from '#authoring/parse/run-simulation.ts';
import { updateQueueResults } from '#authoring/prove/update-queues.ts';
import { writeCourse } from '../course-on-disk.ts';
import { fixtureFolder, fixturePaths } from '../fixture.ts';
import { stepsFixture } from '../steps-fixture.ts';

const QUEUES_PATH = `${fixtureFolder}queues.json`;
/**
 * `like` inherits another queue's parameters. The first three run at 50%, 80% and 95% of capacity, with mean latencies
 * of 20, 50 and 200 ms. The results for `random` depend on the seed.
 */
const queues = [
  { id: 'half', perSecond: 50, workers: 1, workMs: 10 },
  { id: 'busy', like: 'half', perSecond: 80 },
  { id: 'full', like: 'half', perSecond: 95 },
  { id: 'random', perSecond: 1, workers: 1, workMs: 100, timeoutMs: 1000 },
];
const step = {
  id: 'at-the-gangway',
  picture: {
    kind: 'chart',
    meaning: 'The wait by load.',
    series: [{ id: 'wait', label: 'wait', values: '{queue:half/latency-by-load}' }],
    limits: [{ id: 'most', label: 'most', value: '{queue:full/latency}' }],
  },
  text: 'In our model, boarding takes {queue:half/latency} ms.',
  ask: {
    kind: 'dial',
    prompt: 'What is the highest load below 60 ms?',
    name: 'Load',
    // The correct position is the last one whose `claims` hold, which is `busy`.
    wanted: 'last',
    readings: ['ms'],
    positions: ['half', 'busy', 'full'].map((id) => ({
      id,
      label: id,
      claims: [`${id}/latency < 60`],
      values: [`{queue:${id}/latency}`],
      picture: { meaning: id, set: { 'wait.values': `{queue:${id}/latency-by-load}` } },
    })),
  },
  why: 'The curve bends.',
};

let root = '';
const loggedErrors: string[] = [];
const readText = (path: string) => readFileSync(join(root, path), 'utf8');
/**
 * Computes the queues' results and the step's answer, writes them to the course's files, and returns whether it
 * succeeded.
 */
const updateResults = () => updateQueueResults(root, readContent(root));
const parseCourseOnDisk = () => parseCourse(readContent(root), runSimulation, stepsFixture().drills);

function replaceInMinifiedJson(path: string, search: string | RegExp, replacement: string): void {
  const minifiedJson = JSON.stringify(JSON.parse(readText(path)));
  expect(minifiedJson).toMatch(search);
  writeFileSync(join(root, path), minifiedJson.replace(search, replacement));
}

function getBuildErrors(): string {
  const course = parseCourseOnDisk();
  return course.ok ? '' : course.error.map(formatIssue).join('\n');
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'queues-'));
  const fixture = stepsFixture();
  fixture.section.steps!.unshift(step as never);
  writeCourse(root, fixture);
  writeFileSync(join(root, QUEUES_PATH), JSON.stringify({ queues }));
  loggedErrors.length = 0;
  vi.spyOn(console, 'log').mockImplementation(() => {});
  vi.spyOn(console, 'error').mockImplementation((line) => loggedErrors.push(line));
});

afterEach(() => {
  vi.restoreAllMocks();
  rmSync(root, { recursive: true });
});

test('a step gets its numbers, charts and answer from the model, and the compiled course has no model parameters', () => {
  expect(getBuildErrors()).toMatch(/queues\[0]\.result: .*prove -- --queues/);
  expect(updateResults()).toBe(true);
  const course = parseCourseOnDisk();
  if (!course.ok) throw new Error(getBuildErrors());
  // The curve has a point for every 5% of load, and points above the queue's own load (50%) are 0.
  const curve = [10, 10.5, 11.1, 11.8, 12.5, 13.3, 14.3, 15.4, 16.7, 18.2, 20, ...Array(10).fill(0)];
  expect(allSections(course.value).find(({ value }) => value.steps)!.value.steps![0]).toMatchObject({
    text: 'In our model, boarding takes 20 ms.',
    picture: { series: [{ values: curve }], limits: [{ value: 200 }] },
    ask: {
      positions: [
        { values: ['20'], picture: { set: { 'wait.values': curve } } },
        { values: ['50'], isRight: true },
        { values: ['200'] },
      ],
    },
  });
  expect(readText(fixturePaths.section)).toContain('{queue:half/latency}');
  expect(JSON.stringify([...compileFiles(course.value)])).not.toMatch(/"claims"|"wanted"|\{queue:|workMs/);
});

test.each([
  [
    'a changed parameter, also in the queues that are like it',
    '"workMs":10,',
    '"workMs":9,',
    /queues\[0][^]*queues\[2]/,
  ],
  [
    'an edited figure',
    '"latency":[50,50,50]',
    '"latency":[50,40,50]',
    /^[^\n]*queues\[1]\.result: it is missing or stale[^\n]*$/,
  ],
])('the build rejects %s, and accepts the course once the results are updated', (_, search, replacement, reason) => {
  updateResults();
  replaceInMinifiedJson(QUEUES_PATH, search, replacement);
  expect(getBuildErrors()).toMatch(reason);
  expect(updateResults()).toBe(true);
  expect(getBuildErrors()).toBe('');
});

test('the build rejects a stored answer that the model no longer gives', () => {
  updateResults();
  replaceInMinifiedJson(fixturePaths.section, 'busy/latency < 60', 'busy/latency < 40');
  expect(getBuildErrors()).toMatch(/steps\[0]\.ask: .*another answer.*“isRight”/);
  updateResults();
  const { positions } = JSON.parse(readText(fixturePaths.section)).steps[0].ask;
  expect(positions.map(({ isRight }: { isRight?: true }) => isRight)).toEqual([true, undefined, undefined]);
});

test.each([
  ['random/latency < 111', /depends on the seed, because the runs give \d+/],
  ['busy/latency <= 60', /a claim is written like/],
  ['bussy/latency < 60', /queues.json has no queue bussy/],
  ['busy/goodput > 1', /the queue busy has no figure goodput; its figures are capacity/],
])('both the command and the build reject the claim %s', (claim, reason) => {
  replaceInMinifiedJson(fixturePaths.section, 'busy/latency < 60', claim);
  expect(updateResults()).toBe(false);
  expect(loggedErrors.join()).toMatch(reason);
  expect(getBuildErrors()).toMatch(reason);
});

test.each([
  [
    fixturePaths.section,
    'takes {queue:half/latency}',
    'takes {queue:half}',
    /steps\[0]\.text: the queue half has no figure/,
  ],
  [
    fixturePaths.section,
    'takes {queue:half/latency}',
    'takes {queue:half/latency-by-load}',
    /has no figure latency-by-load/,
  ],
  [fixturePaths.section, '"claims":["full/latency < 60"],', '', /so “full” needs “claims” too/],
  [QUEUES_PATH, '"like":"half"', '"like":"full"', /queues\[1]: there is no queue full before this one/],
  [QUEUES_PATH, '"like":"half",', '', /queues\[1]: a queue needs perSecond, workers and workMs/],
  [QUEUES_PATH, '"id":"busy"', '"id":"half"', /the id half is already taken/],
])('the build explains the error when, in %s, %s becomes %s', (path, search, replacement, reason) => {
  updateResults();
  replaceInMinifiedJson(path, search, replacement);
  expect(getBuildErrors()).toMatch(reason);
});
