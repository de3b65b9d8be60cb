/** Installs Quorum from the file that `npm pack` writes and from a Git URL, and checks an export against a build. */
import { cpSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { listFiles } from '#build/hosting/list-files.mjs';
import { serve } from '#build/hosting/serve.mjs';
import manifest from '../../../package.json' with { type: 'json' };
import { buildSite, repositoryRoot } from '#tests/support/built-site.ts';
import { expect } from '#tests/e2e/support/app-test.ts';
import { getTarballPath, thisVersionInSubfolder } from '#tests/e2e/support/builds.ts';
import { test, run, install, startServer, studyOffline } from './installed-package.ts';

test('the npm tarball installs, serves and exports a course that works offline', async ({ folder, page }) => {
  const quorum = await install(folder, getTarballPath());
  expect(await run(folder, quorum, '--version')).toBe(manifest.version);
  expect(await run(folder, quorum, '--help')).toContain('quorum export <folder>');

  await test.step('quorum serves the course', async () => {
    const site = await startServer(folder, quorum, ['--port', '0', '--host', '127.0.0.1']);
    const secondServerError = await run(folder, quorum, '--port', new URL(site.url).port, '--host', '127.0.0.1').catch(
      String,
    );
    await studyOffline(page, site);
    expect(secondServerError).toMatch(/port \d+ is already in use/);
  });

  await test.step('an export works offline at its base path', async () => {
    const site = join(folder, 'host/quorum');
    await run(folder, quorum, 'export', 'host/quorum', '--base', thisVersionInSubfolder.base);
    expect(readFileSync(join(site, '_headers'), 'utf8')).toMatch(/^\/quorum\/\*\n/);
    const { url, close } = await serve({ root: join(folder, 'host'), noStore: true });
    await studyOffline(page, { url: `${url}quorum/`, close });
  });
});

/**
 * Returns each file's name and contents, with the hashes stripped from script and stylesheet names, because they depend
 * on the build's base path.
 */
function readNormalisedFiles(site: string): readonly string[] {
  const stripHashes = (text: string) => text.replaceAll(/-[\w-]{8}\.(js|css)\b/g, '.$1');
  const files = listFiles(site).filter((file) => !['sw.js', '_headers', '.quorum-export.json'].includes(file));
  return files.map((file) => stripHashes(`${file}\n${readFileSync(join(site, file), 'latin1')}`)).sort();
}

test('an export is the same as a build for its base path', ({ folder }) => {
  buildSite({ outDir: folder, base: thisVersionInSubfolder.base });
  // A script differs if the minifier has computed something from the placeholder base path, such as its length.
  const exportedFiles = readNormalisedFiles(thisVersionInSubfolder.outDir);
  const builtFiles = readNormalisedFiles(folder);
  const differingFiles = exportedFiles
    .filter((file, index) => file !== builtFiles[index])
    .map((file) => file.split('\n', 1)[0]);
  expect([exportedFiles.length, differingFiles]).toEqual([builtFiles.length, []]);
});

test('a Git URL installs a course that works offline', async ({ folder, page }) => {
  // Install from a new repository, so that uncommitted changes are included.
  const repository = join(folder, 'repository');
  cpSync(repositoryRoot, repository, {
    recursive: true,
    filter: (path) => !/^(node_modules|\.git|\.cache|dist.*)$/.test(relative(repositoryRoot, path)),
  });
  await run(repository, 'git', 'init', '--quiet');
  await run(repository, 'git', 'add', '.');
  const author = ['-c', 'user.name=Test', '-c', 'user.email=test@example.com', '-c', 'commit.gpgsign=false'];
  await run(repository, 'git', ...author, 'commit', '--quiet', '--message', 'Add Quorum');

  const url = `git+${pathToFileURL(repository).href}`;
  const allowGit = '--allow-git=all';
  const globalInstall = run(
    folder,
    'npm',
    'install',
    '--global',
    '--prefix',
    'global',
    '--prefer-offline',
    allowGit,
    url,
  );
  await expect(globalInstall).rejects.toThrow(/globally from a Git URL/);

  const quorum = await install(folder, url, allowGit);
  await studyOffline(page, await startServer(folder, quorum, [], { PORT: '0' }));
});
