import { EventEmitter, once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { build, createLogger, createServer, type InlineConfig, type Rolldown } from 'vite';
import { afterAll, beforeEach, expect, test, vi } from 'vitest';
import { buildNextLedger } from '#authoring/release/releases.ts';
import { printCheckResult } from '#authoring/commands/print-check.ts';
import { loadCompiledContent } from '#build/content/compiled-content.ts';
import { loadContentFromDisk } from '#build/content/content-from-disk.ts';
import { contentPlugin } from '#build/content/content-plugin.ts';
import { writeCourse } from '#tests/authoring/course-on-disk.ts';
import { parseFixture, fixturePaths, validFixture, type CourseFixture } from '#tests/authoring/fixture.ts';

const root = mkdtempSync(join(tmpdir(), 'content-'));
afterAll(() => rmSync(root, { recursive: true }));
beforeEach(() => writeFixture(() => undefined));

function writeFixture(change: (fixture: CourseFixture) => void): void {
  const fixture = validFixture();
  change(fixture);
  writeCourse(root, fixture);
  writeFileSync(join(root, 'entry.ts'), `import { contentFiles } from 'virtual:content';\nconsole.log(contentFiles);`);
}

const config: InlineConfig = { root, configFile: false, logLevel: 'silent', publicDir: false };

async function runBuild(options: { readonly ssr?: boolean; readonly mode?: string } = {}) {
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

/** Extracts the hash from the end of a content file's name. */
const extractHash = (asset: string): string => /-([0-9a-f]{8})\.json$/.exec(asset)?.[1] ?? 'no hash';

const breakRules = (fixture: CourseFixture) => {
  fixture.module.summary = 'It works!';
  fixture.track.isStrict = true;
  fixture.track.quote!.source = 'lost';
};

test('the client build contains every content file, and the app’s code has each file’s hash', async () => {
  const { assets, code } = await runBuild();
  expect(assets).toHaveLength(15);
  for (const asset of assets) {
    expect(asset).toMatch(/^content\/(optional\/)?[a-z0-9.-]+-[0-9a-f]{8}\.json$/);
    expect(code).toContain(extractHash(asset));
  }
});

test('the prerendering build uses the same hashes, but contains no content files', async () => {
  const client = await runBuild();
  const server = await runBuild({ ssr: true });
  expect(server.assets).toEqual([]);
  for (const asset of client.assets) expect(server.code).toContain(extractHash(asset));
});

test('an edit changes only the names of the files that it affects', async () => {
  const urlsBefore = loadContentFromDisk(root).files.map((file) => file.url);
  writeFixture((fixture) => Object.assign(fixture.questions[0] ?? {}, { traps: ['It will not pass.'] }));
  const urlsAfter = loadContentFromDisk(root).files.map((file) => file.url);
  expect(
    urlsAfter.filter((url) => !urlsBefore.includes(url)).map((url) => url.replace(/-[0-9a-f]+\.json/, '')),
  ).toEqual(['content/questions']);
});

test.each(['production', 'start'])('a %s build fails on broken content, without a stack trace', async (mode) => {
  writeFixture(breakRules);
  // Vite prints an error with `inspect`.
  expect(await runBuild({ mode }).catch(inspect)).toBe(
    `The content has 1 issue:\n${fixturePaths.track}: quote.source: there is no source lost. You can use “harbour-1999”. A new source goes in a file in sources/.\nThe app can’t show the course until you fix this.`,
  );
});

test('a house style issue is only a warning in a build, but fails the content check', async () => {
  writeFixture((fixture) => {
    breakRules(fixture);
    fixture.track.quote = validFixture().track.quote;
  });
  expect((await runBuild()).warnings).toEqual([
    `The content has 1 warning:\n${fixturePaths.module}\n  summary: no exclamation marks. Reword the text without that.`,
  ]);
  vi.spyOn(console, 'log').mockImplementation(() => undefined);
  expect(printCheckResult(loadCompiledContent(root))).toBe(1);
});

test('a change that could damage progress fails a build, but not npm start', async () => {
  writeFixture((fixture) => {
    fixture.released = buildNextLedger(parseFixture(fixture));
    fixture.cards[0]!.note = 'A new note.';
  });
  expect((await runBuild({ mode: 'start' })).warnings).toEqual([
    expect.stringContaining('cards[0].rev: it was edited'),
  ]);
  await expect(runBuild()).rejects.toThrow('could damage learners’ progress');
});

test('the build warns about a file that it ignores, and continues', async () => {
  const strayFile = join(root, `${fixturePaths.cards}.txt`);
  writeFileSync(strayFile, '{}');
  const { warnings } = await runBuild().finally(() => rmSync(strayFile));
  expect(warnings).toEqual([expect.stringContaining(`1 warning:\n${fixturePaths.cards}.txt\n  this file is ignored`)]);
});

test('a draft builds despite its issues, unless it can’t be parsed', async () => {
  writeFixture(breakRules);
  expect((await runBuild({ mode: 'draft' })).assets).toHaveLength(15);
  writeFileSync(join(root, fixturePaths.track), '{');
  await expect(runBuild({ mode: 'draft' })).rejects.toThrow(`${fixturePaths.track}: line 1`);
});

test('the dev server serves the content files under the base path', async () => {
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

test('the dev server reports on each save, and keeps the last course while a file can’t be parsed', async () => {
  const verdicts = new EventEmitter();
  const emitVerdict = (text: string) => void verdicts.emit('verdict', text);
  const waitForVerdict = async () => ((await once(verdicts, 'verdict')) as string[])[0];
  const firstVerdict = waitForVerdict();
  const server = await createServer({
    ...config,
    plugins: [contentPlugin()],
    customLogger: { ...createLogger('silent'), info: emitVerdict, warn: emitVerdict },
    server: { middlewareMode: true, ws: false, watch: null },
  });
  const simulateSave = () => server.watcher.emit('all', 'change', join(root, fixturePaths.module));
  const loadHashModule = async () => (await server.transformRequest('virtual:content'))?.code;
  try {
    expect(await firstVerdict).toBe('The content follows every rule.');
    const initialHashModule = await loadHashModule();

    writeFileSync(join(root, fixturePaths.module), '{');
    simulateSave();
    expect(await waitForVerdict()).toContain(`${fixturePaths.module}: line 1`);
    expect(await loadHashModule()).toBe(initialHashModule);

    // The second save arrives while the first is being checked, so the first check's verdict is stale and isn't
    // reported.
    simulateSave();
    writeFixture(breakRules);
    simulateSave();
    expect(await waitForVerdict()).toContain('quote.source: there is no source lost');
    expect(await loadHashModule()).not.toBe(initialHashModule);

    writeFixture(() => undefined);
    rmSync(join(root, fixturePaths.sources));
    simulateSave();
    expect(await waitForVerdict()).toContain(`${fixturePaths.track}: quote.source: there is no source`);
  } finally {
    await server.close();
  }
});

test('a visit records which content files its page has read', async () => {
  const diskContent = loadContentFromDisk(root);
  const visit = diskContent.visit();
  await visit.content.track();
  await visit.content.module('9.1');
  await visit.content.module('9.9');
  expect(visit.listReadUrls().map((url) => url.replace(/-[0-9a-f]{8}\.json/, ''))).toEqual([
    'content/track',
    'content/module-9.1',
  ]);
  expect(diskContent.visit().listReadUrls()).toEqual([]);
});
