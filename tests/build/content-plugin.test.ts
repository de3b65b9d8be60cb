import { EventEmitter, once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { build, createLogger, createServer, type InlineConfig, type Rolldown } from 'vite';
import { afterAll, beforeEach, expect, test, vi } from 'vitest';
import { buildNextLedger } from '#authoring/release/releases.ts';
import { main as checkContent } from '#build/check-content.ts';
import { loadContentFromDisk } from '#build/content-from-disk.ts';
import { contentPlugin } from '#build/content-plugin.ts';
import { writeCourse } from '#tests/authoring/course-on-disk.ts';
import { parseFixture, fixturePaths, validFixture, type CourseFixture } from '#tests/authoring/fixture.ts';

const root = mkdtempSync(join(tmpdir(), 'content-'));
afterAll(() => rmSync(root, { recursive: true }));
beforeEach(() => write(() => undefined));

function write(change: (fixture: CourseFixture) => void): void {
  const fixture = validFixture();
  change(fixture);
  writeCourse(root, fixture);
  writeFileSync(join(root, 'entry.ts'), `import { contentFiles } from 'virtual:content';\nconsole.log(contentFiles);`);
}

const config: InlineConfig = { root, configFile: false, logLevel: 'silent', publicDir: false };

async function built(options: { readonly ssr?: boolean; readonly mode?: string } = {}) {
  const warnings: string[] = [];
  const result = await build({
    ...config,
    logLevel: 'warn',
    customLogger: { ...createLogger('silent'), warn: (text) => void warnings.push(text) },
    mode: options.mode ?? 'production',
    plugins: [contentPlugin()],
    build: { write: false, ssr: options.ssr ?? false, rolldownOptions: { input: join(root, 'entry.ts') } },
  });
  const { output } = result as Rolldown.RolldownOutput;
  const code = output.flatMap((file) => (file.type === 'chunk' ? [file.code] : [])).join('');
  return {
    assets: output
      .filter((file) => file.type === 'asset')
      .map((file) => file.fileName)
      .toSorted(),
    code,
    warnings,
  };
}

/** Ends the name of a content file. */
const hashOf = (asset: string): string => /-([0-9a-f]{8})\.json$/.exec(asset)?.[1] ?? 'no hash';

const breakRules = (fixture: CourseFixture) => {
  fixture.module.summary = 'It works!';
  fixture.track.isStrict = true;
  fixture.track.quote!.source = 'lost';
};

test('the build for the browser contains every content file, and the app knows its hash', async () => {
  const { assets, code } = await built();
  expect(assets).toHaveLength(14);
  for (const asset of assets) {
    expect(asset).toMatch(/^content\/(optional\/)?[a-z0-9.-]+-[0-9a-f]{8}\.json$/);
    expect(code).toContain(hashOf(asset));
  }
});

test('the build for prerendering uses the same hashes, but contains no content files', async () => {
  const client = await built();
  const server = await built({ ssr: true });
  expect(server.assets).toEqual([]);
  for (const asset of client.assets) expect(server.code).toContain(hashOf(asset));
});

test('an edit changes only the names of the files that it affects', async () => {
  const before = loadContentFromDisk(root).files.map((file) => file.url);
  write((fixture) => Object.assign(fixture.questions[0] ?? {}, { traps: ['It will not pass.'] }));
  const after = loadContentFromDisk(root).files.map((file) => file.url);
  expect(after.filter((url) => !before.includes(url)).map((url) => url.replace(/-[0-9a-f]+\.json/, ''))).toEqual([
    'content/questions',
  ]);
});

test.each(['production', 'start'])('a %s build stops for broken content, without a stack trace', async (mode) => {
  write(breakRules);
  // Vite prints an error with `inspect`.
  expect(await built({ mode }).catch(inspect)).toBe(
    `The content has 1 issue:\n${fixturePaths.track}: quote.source: there is no source lost. You can use “harbour-1999”. A new source goes in a file in sources/.\nThe app can’t show the course until you fix this.`,
  );
});

test('house style only gets a warning from the build, but fails the content check', async () => {
  write((fixture) => {
    breakRules(fixture);
    fixture.track.quote = validFixture().track.quote;
  });
  expect((await built()).warnings).toEqual([
    `The content has 1 warning:\n${fixturePaths.module}\n  summary: no exclamation marks. Reword the text without that.`,
  ]);
  vi.spyOn(console, 'log').mockImplementation(() => undefined);
  expect(checkContent(root)).toBe(1);
});

test('a change that could damage progress stops a build, but not npm start', async () => {
  write((fixture) => {
    fixture.released = buildNextLedger(parseFixture(fixture));
    fixture.cards[0]!.note = 'A new note.';
  });
  expect((await built({ mode: 'start' })).warnings).toEqual([expect.stringContaining('cards[0].rev: it was edited')]);
  await expect(built()).rejects.toThrow('could damage learners’ progress');
});

test('the build warns of content that it leaves out, and goes on', async () => {
  const stray = join(root, `${fixturePaths.cards}.txt`);
  writeFileSync(stray, '{}');
  const { warnings } = await built().finally(() => rmSync(stray));
  expect(warnings).toEqual([expect.stringContaining(`1 warning:\n${fixturePaths.cards}.txt\n  this file is ignored`)]);
});

test('a draft is built in spite of its issues, unless it cannot be parsed', async () => {
  write(breakRules);
  expect((await built({ mode: 'draft' })).assets).toHaveLength(14);
  writeFileSync(join(root, fixturePaths.track), '{');
  await expect(built({ mode: 'draft' })).rejects.toThrow(`${fixturePaths.track}: line 1`);
});

test('the development server serves the content files below the base path', async () => {
  const server = await createServer({
    ...config,
    plugins: [contentPlugin()],
    base: '/quorum/',
    server: { host: '127.0.0.1', port: 0, watch: null },
  });
  try {
    await server.listen();
    const [file] = loadContentFromDisk(root).files;
    const origin = server.resolvedUrls?.local[0] ?? '';
    const response = await fetch(`${origin}${file?.url}`);
    expect(response.headers.get('content-type')).toBe('application/json');
    expect(await response.text()).toBe(file?.json);
    const code = (await server.transformRequest('virtual:content'))?.code;
    expect(code).toContain(`"track":"${file?.hash}"`);
  } finally {
    await server.close();
  }
});

test('the development server reports on each save, and keeps the last course while a file cannot be read', async () => {
  const verdicts = new EventEmitter();
  const tell = (text: string) => void verdicts.emit('verdict', text);
  const next = async () => ((await once(verdicts, 'verdict')) as string[])[0];
  const first = next();
  const server = await createServer({
    ...config,
    plugins: [contentPlugin()],
    customLogger: { ...createLogger('silent'), info: tell, warn: tell },
    server: { middlewareMode: true, ws: false, watch: null },
  });
  const saved = () => server.watcher.emit('all', 'change', join(root, fixturePaths.module));
  const hashes = async () => (await server.transformRequest('virtual:content'))?.code;
  try {
    expect(await first).toBe('The content follows every rule.');
    const sound = await hashes();

    writeFileSync(join(root, fixturePaths.module), '{');
    saved();
    expect(await next()).toContain(`${fixturePaths.module}: line 1`);
    expect(await hashes()).toBe(sound);

    // The second save comes during the check of the first, whose verdict would be out of date.
    saved();
    write(breakRules);
    saved();
    expect(await next()).toContain('quote.source: there is no source lost');
    expect(await hashes()).not.toBe(sound);

    write(() => undefined);
    rmSync(join(root, fixturePaths.sources));
    saved();
    expect(await next()).toContain(`${fixturePaths.track}: quote.source: there is no source`);
  } finally {
    await server.close();
  }
});

test('a visit knows which content files its page has read', async () => {
  const disk = loadContentFromDisk(root);
  const page = disk.visit();
  await page.content.track();
  await page.content.module('9.1');
  await page.content.module('9.9');
  expect(page.urls().map((url) => url.replace(/-[0-9a-f]{8}\.json/, ''))).toEqual([
    'content/track',
    'content/module-9.1',
  ]);
  expect(disk.visit().urls()).toEqual([]);
});
