/** Edits two courses as a newcomer would, and serves both at once with `npm start`. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test, type Page } from '@playwright/test';
import { openApp } from '#tests/support/browser.ts';
import { distFolder, repositoryRoot } from '#tests/support/built-site.ts';
import { userShellEnvironment } from '#tests/e2e/support/users-environment.ts';

interface RunningServer {
  readonly url: string;
  readonly output: string;
}

/** The path is fixed, so that later runs reuse the compiled courses and their output folders. */
const scratchFolder = join(repositoryRoot, '.cache/edited-courses');
const stopCallbacks: (() => Promise<unknown>)[] = [];

async function startServer(folder: string): Promise<RunningServer> {
  const env = { ...userShellEnvironment, COURSE: folder, BASE_PATH: '/' };
  const server = spawn(process.execPath, ['build/commands/start.ts', '--port', '0'], { cwd: repositoryRoot, env });
  const closePromise = once(server, 'close');
  stopCallbacks.push(() => (server.kill(), closePromise));
  let output = '';
  return new Promise((resolve, reject) => {
    const handleOutput = (chunk: Buffer): void => {
      output += String(chunk);
      const url = /Quorum is at (\S+)\n/.exec(output)?.[1];
      if (url !== undefined) resolve({ url, output });
    };
    server.stdout.on('data', handleOutput);
    server.stderr.on('data', handleOutput);
    void closePromise.then(() => reject(new Error(`npm start stopped:\n${output}`)));
  });
}

function copyCourse(source: string, name: string) {
  const folder = join(scratchFolder, name);
  rmSync(folder, { recursive: true, force: true });
  cpSync(join(repositoryRoot, source), folder, { recursive: true });
  const read = (file: string) => JSON.parse(readFileSync(join(folder, file), 'utf8'));
  const write = (file: string, json: object): void => {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), JSON.stringify(json));
  };
  return { folder, read, write };
}

/**
 * Copies the real course and rewords a card. Then adds a card, a check question, a question to ask and a key concept,
 * each with only the required keys. Returns the folder.
 */
function createExtendedCourse(): string {
  const { folder, read, write } = copyCourse('content/distributed-systems', 'ours');
  const module = '5.1';
  const concept = 'added-concept';
  const cardsFile = 'modules/5.1/cards/slow-or-dead.json';
  const { cards } = read(cardsFile);
  const releasedCards = read('released.json');
  const releasedCard = cards.find(({ id }: { id: string }) => id in releasedCards);
  const otherCards = cards.filter((candidate: object) => candidate !== releasedCard);
  const { paragraph } = releasedCard;
  const addedCard = {
    id: 'added-card',
    concept,
    paragraph,
    prompt: 'What does backpressure say?',
    answer: 'Slow down.',
  };
  // Reset the card to its released revision, in case the revision has been bumped since.
  const rewordedCard = {
    ...releasedCard,
    rev: releasedCards[releasedCard.id].rev,
    prompt: `Reworded: ${releasedCard.prompt}`,
  };
  write(cardsFile, { module, cards: [rewordedCard, ...otherCards, addedCard] });
  const options = [
    { id: 'reject', text: 'Reject requests until there is room', isRight: true, why: 'Senders slow down.' },
    { id: 'grow', text: 'Grow it', why: 'Memory runs out.' },
  ];
  const itemContent = { prompt: 'What should a full queue do?', options };
  const item = { kind: 'single', id: 'added-item', concept, card: addedCard.id, teaches: paragraph, ...itemContent };
  write('modules/5.1/check/added-by-this-test.json', { module, items: [item] });
  const question = { id: 'added-question', text: 'What if it is overloaded?', why: 'Every queue has a limit.' };
  write('questions.json', { questions: [...read('questions.json').questions, question] });
  const name = 'Backpressure and Load Shedding';
  write('concepts/added-by-this-test.json', {
    concepts: [{ id: concept, name, isKey: true, module, meaning: 'Slowing senders' }],
  });
  return folder;
}

/**
 * Copies the example course, and adds the kinds of mistake that leave a screen with less data than it usually gets.
 * Returns the folder.
 */
function createFlawedCourse(): string {
  const { folder, read, write } = copyCourse('examples/moon', 'moon');
  write('track.json', { ...read('track.json'), isStrict: false });
  write('modules/1.1/module.json', { ...read('modules/1.1/module.json'), hue: 'unknown' });
  const concepts = [
    { id: 'without-cards', name: 'Tides', isKey: true, module: '1.1', meaning: 'The rise and fall of the sea' },
    { id: 'without-parent', name: 'Craters', isKey: false, module: '1.1', meaning: 'Holes from impacts' },
  ];
  write('concepts.json', { concepts: [...read('concepts.json').concepts, ...concepts] });
  const cardSource = { concept: 'without-parent', paragraph: 'changing-shape#one-cycle' };
  const cards = [{ id: 'two-gaps', ...cardSource, prompt: 'The Moon {{waxes}} and {{c1::wanes}}.' }];
  write('modules/1.1/cards/added.json', { module: '1.1', cards });
  const checkFile = 'modules/1.1/check/questions.json';
  write(checkFile, { module: '1.1', items: read(checkFile).items.slice(0, 2) });
  return folder;
}

const fetchText = async (url: string): Promise<string> => (await fetch(url)).text();

function recordPageErrors(page: Page): readonly string[] {
  const errors: string[] = [];
  page.on('pageerror', ({ message }) => errors.push(`${page.url()}: ${message}`));
  return errors;
}

test.describe.configure({ mode: 'serial' });

let courseFolder = '';
let mainServer: RunningServer;
let distVersionBefore = '';

test.beforeAll(async () => {
  distVersionBefore = readFileSync(join(distFolder, 'version.json'), 'utf8');
  courseFolder = createExtendedCourse();
  mainServer = await startServer(courseFolder);
});

test.afterAll(() => Promise.all(stopCallbacks.map((stop) => stop())));

test('the real course is served with the additions, and the warnings say what to add', async ({ page }) => {
  expect(mainServer.output).toMatch(/The content has \d+ warnings:/);
  expect(mainServer.output).toContain('style: add this key');
  const errors = recordPageErrors(page);
  for (const [path, text] of [
    ['concepts/added-concept/', 'Slowing senders'],
    ['cards/?all', 'What does backpressure say?'],
    ['questions/', 'What if it is overloaded?'],
    ['questions/review/', 'What if it is overloaded?'],
  ] as const) {
    await openApp(page, mainServer.url + path);
    await expect(page.locator('main')).toContainText(text);
  }
  expect(errors).toEqual([]);
});

test('a second npm start serves the same site without building it, and repeats its warnings', async () => {
  const secondServer = await startServer(courseFolder);
  expect(secondServer.output).not.toContain('Building the site');
  expect(secondServer.output).toMatch(/The content has \d+ warnings:/);
  expect(await fetchText(`${secondServer.url}version.json`)).toBe(await fetchText(`${mainServer.url}version.json`));
});

test('content that npm start has cached still fails the content check, and stops a build', () => {
  const runNode = (...args: string[]) =>
    spawnSync(process.execPath, args, {
      cwd: repositoryRoot,
      env: { ...userShellEnvironment, COURSE: courseFolder },
      encoding: 'utf8',
    });
  expect(runNode('build/commands/check-content.ts')).toMatchObject({
    status: 1,
    stdout: expect.stringContaining('style: add this key'),
  });
  const { status, stderr } = runNode(
    'node_modules/vite/bin/vite.js',
    'build',
    '--bypass-lock',
    '--outDir',
    join(scratchFolder, 'site'),
  );
  expect(status).toBe(1);
  expect(stderr).toMatch(/cards\[0\]\.rev: it was edited.*\n.*could damage learners’ progress/);
  expect(stderr).not.toMatch(/^\s+at /m);
});

test('Progress lists the added key concept', async ({ page }) => {
  await openApp(page, `${mainServer.url}you/`);
  await expect(page.getByRole('table', { name: 'Concepts' })).toContainText('Backpressure and Load Shedding', {
    useInnerText: true,
  });
});

test('a second course with mistakes works, and changes neither the first site nor dist', async ({ page }) => {
  const versionBefore = await fetchText(`${mainServer.url}version.json`);
  const moonServer = await startServer(createFlawedCourse());
  expect(await fetchText(`${mainServer.url}version.json`)).toBe(versionBefore);
  expect(await fetchText(`${moonServer.url}version.json`)).not.toBe(versionBefore);
  expect(readFileSync(join(distFolder, 'version.json'), 'utf8')).toBe(distVersionBefore);
  expect(moonServer.output).toContain('write {{wanes}} instead of {{c1::wanes}}');

  const errors = recordPageErrors(page);
  for (const [path, text] of [
    ['concepts/without-cards/', 'The rise and fall of the sea'],
    ['concepts/without-parent/', 'Holes from impacts'],
    ['cards/?all', 'The Moon'],
    ['you/', 'Tides'],
  ] as const) {
    await openApp(page, moonServer.url + path);
    await expect(page.locator('main')).toContainText(text);
  }
  await openApp(page, `${moonServer.url}check/1.1/`);
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await expect(page.locator('[data-answered=false] h1')).toBeVisible();
  expect(errors).toEqual([]);
});
