/** Edits two courses as a newcomer would, and serves both at once with `npm start`. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test, type Page } from '@playwright/test';
import { openApp } from '#tests/support/browser.ts';
import { distFolder, repositoryRoot } from '#tests/support/built-site.ts';
import { userShellEnvironment } from '../e2e/support/users-environment.ts';

interface Started {
  readonly url: string;
  readonly output: string;
}

/** The path is fixed, so that later runs reuse the compiled courses and their output folders. */
const scratch = join(repositoryRoot, '.cache/edited-courses');
const stoppers: (() => Promise<unknown>)[] = [];

async function start(folder: string): Promise<Started> {
  const env = { ...userShellEnvironment, COURSE: folder, BASE_PATH: '/' };
  const server = spawn(process.execPath, ['build/commands/start.mjs', '--port', '0'], { cwd: repositoryRoot, env });
  const ended = once(server, 'close');
  stoppers.push(() => (server.kill(), ended));
  let output = '';
  return new Promise((resolve, reject) => {
    const read = (chunk: Buffer): void => {
      output += String(chunk);
      const url = /Quorum is at (\S+)\n/.exec(output)?.[1];
      if (url !== undefined) resolve({ url, output });
    };
    server.stdout.on('data', read);
    server.stderr.on('data', read);
    void ended.then(() => reject(new Error(`npm start stopped:\n${output}`)));
  });
}

function copyOf(source: string, name: string) {
  const folder = join(scratch, name);
  rmSync(folder, { recursive: true, force: true });
  cpSync(join(repositoryRoot, source), folder, { recursive: true });
  const read = (file: string) => JSON.parse(readFileSync(join(folder, file), 'utf8'));
  const write = (file: string, json: object): void => {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), JSON.stringify(json));
  };
  return { folder, read, write };
}

/** Rewords a card, and adds a card, a check question, a question to ask and a key concept with only the required keys. */
function ourCourseWithAdditions(): string {
  const { folder, read, write } = copyOf('content/distributed-systems', 'ours');
  const module = '5.1';
  const concept = 'added-concept';
  const cardsFile = 'modules/5.1/cards/slow-or-dead.json';
  const { cards } = read(cardsFile);
  const released = read('released.json');
  const first = cards.find(({ id }: { id: string }) => id in released);
  const others = cards.filter((each: object) => each !== first);
  const { paragraph } = first;
  const card = { id: 'added-card', concept, paragraph, prompt: 'What does backpressure say?', answer: 'Slow down.' };
  // The card goes back to its released revision, in case that has been raised since.
  const reworded = { ...first, rev: released[first.id].rev, prompt: `Reworded: ${first.prompt}` };
  write(cardsFile, { module, cards: [reworded, ...others, card] });
  const options = [
    { id: 'reject', text: 'Reject requests until there is room', isRight: true, why: 'Senders slow down.' },
    { id: 'grow', text: 'Grow it', why: 'Memory runs out.' },
  ];
  const asked = { prompt: 'What should a full queue do?', options };
  const item = { kind: 'single', id: 'added-item', concept, card: card.id, teaches: paragraph, ...asked };
  write('modules/5.1/check/added-by-this-test.json', { module, items: [item] });
  const question = { id: 'added-question', text: 'What if it is overloaded?', why: 'Every queue has a limit.' };
  write('questions.json', { questions: [...read('questions.json').questions, question] });
  const name = 'Backpressure and Load Shedding';
  write('concepts/added-by-this-test.json', {
    concepts: [{ id: concept, name, isKey: true, module, meaning: 'Slowing senders' }],
  });
  return folder;
}

/** Has the flaws that leave a screen with less data than it usually gets. */
function smallCourseWithFlaws(): string {
  const { folder, read, write } = copyOf('examples/moon', 'moon');
  write('track.json', { ...read('track.json'), isStrict: false });
  write('modules/1.1/module.json', { ...read('modules/1.1/module.json'), hue: 'unknown' });
  const concepts = [
    { id: 'without-cards', name: 'Tides', isKey: true, module: '1.1', meaning: 'The rise and fall of the sea' },
    { id: 'without-parent', name: 'Craters', isKey: false, module: '1.1', meaning: 'Holes from impacts' },
  ];
  write('concepts.json', { concepts: [...read('concepts.json').concepts, ...concepts] });
  const taught = { concept: 'without-parent', paragraph: 'changing-shape#one-cycle' };
  const cards = [{ id: 'two-gaps', ...taught, prompt: 'The Moon {{waxes}} and {{c1::wanes}}.' }];
  write('modules/1.1/cards/added.json', { module: '1.1', cards });
  const check = 'modules/1.1/check/questions.json';
  write(check, { module: '1.1', items: read(check).items.slice(0, 2) });
  return folder;
}

const textAt = async (url: string): Promise<string> => (await fetch(url)).text();

function pageErrorsOf(page: Page): readonly string[] {
  const errors: string[] = [];
  page.on('pageerror', ({ message }) => errors.push(`${page.url()}: ${message}`));
  return errors;
}

test.describe.configure({ mode: 'serial' });

let course = '';
let ours: Started;
let checkedBuild = '';

test.beforeAll(async () => {
  checkedBuild = readFileSync(join(distFolder, 'version.json'), 'utf8');
  course = ourCourseWithAdditions();
  ours = await start(course);
});

test.afterAll(() => Promise.all(stoppers.map((stop) => stop())));

test('our course is served with the additions, and the warnings say what to write', async ({ page }) => {
  expect(ours.output).toMatch(/The content has \d+ warnings:/);
  expect(ours.output).toContain('style: add this key, with "recall", "scenario", "prediction" or "decision"');
  const errors = pageErrorsOf(page);
  for (const [path, text] of [
    ['concepts/added-concept/', 'Slowing senders'],
    ['cards/?all', 'What does backpressure say?'],
    ['questions/', 'What if it is overloaded?'],
    ['questions/review/', 'What if it is overloaded?'],
  ] as const) {
    await openApp(page, ours.url + path);
    await expect(page.locator('main')).toContainText(text);
  }
  expect(errors).toEqual([]);
});

test('a second npm start serves the same site without building it, and repeats its warnings', async () => {
  const again = await start(course);
  expect(again.output).not.toContain('Building the site');
  expect(again.output).toMatch(/The content has \d+ warnings:/);
  expect(await textAt(`${again.url}version.json`)).toBe(await textAt(`${ours.url}version.json`));
});

test('the content that npm start has cached still fails the check, and stops a build', () => {
  const run = (...args: string[]) =>
    spawnSync(process.execPath, args, {
      cwd: repositoryRoot,
      env: { ...userShellEnvironment, COURSE: course },
      encoding: 'utf8',
    });
  expect(run('build/run.mjs', 'build/check-content.ts')).toMatchObject({
    status: 1,
    stdout: expect.stringContaining('style: add this key'),
  });
  const { status, stderr } = run('node_modules/vite/bin/vite.js', 'build', '--outDir', join(scratch, 'site'));
  expect(status).toBe(1);
  expect(stderr).toMatch(/cards\[0\]\.rev: it was edited.*\n.*could damage learners’ progress/);
  expect(stderr).not.toMatch(/^\s+at /m);
});

test('Progress lists the added key concept', async ({ page }) => {
  await openApp(page, `${ours.url}you/`);
  for (const width of [320, 820]) {
    await page.setViewportSize({ width, height: 740 });
    await expect(page.getByRole('list', { name: 'Modules' })).toContainText('Backpressure and Load Shedding', {
      useInnerText: true,
    });
  }
});

test('a second course with flaws works, and changes neither the first site nor dist', async ({ page }) => {
  const before = await textAt(`${ours.url}version.json`);
  const moon = await start(smallCourseWithFlaws());
  expect(await textAt(`${ours.url}version.json`)).toBe(before);
  expect(await textAt(`${moon.url}version.json`)).not.toBe(before);
  expect(readFileSync(join(distFolder, 'version.json'), 'utf8')).toBe(checkedBuild);
  expect(moon.output).toContain('write {{wanes}} instead of {{c1::wanes}}');

  const errors = pageErrorsOf(page);
  for (const [path, text] of [
    ['concepts/without-cards/', 'The rise and fall of the sea'],
    ['concepts/without-parent/', 'Holes from impacts'],
    ['cards/?all', 'The Moon'],
    ['you/', 'Tides'],
  ] as const) {
    await openApp(page, moon.url + path);
    await expect(page.locator('main')).toContainText(text);
  }
  await openApp(page, `${moon.url}check/1.1/`);
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await expect(page.locator('[data-answered=false] h1')).toBeVisible();
  expect(errors).toEqual([]);
});
