/** Installs Quorum from the file that `npm pack` writes. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { serve } from '#build/hosting/serve.mjs';
import manifest from '../../../package.json' with { type: 'json' };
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
