/** Imitates Safari and older browsers in Chromium, by removing the features that they don't have. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { serve } from '#build/hosting/serve.mjs';
import { expect, waitForInstall, open, test } from '../support/app-test.ts';
import { thisVersion } from '../support/builds.ts';
import { firstQuestionOption } from '../support/first-question.ts';

/** A script that removes the newer array methods and the compression streams, and makes `RegExp` reject lookbehind. */
const safari15Script = `for (const name of ['toSorted', 'toReversed', 'toSpliced', 'with']) delete Array.prototype[name];
delete self.CompressionStream; delete self.DecompressionStream;
{
  const compile = (target, given) => {
    if (/[(][?]<[=!]/.test(given[0])) throw new SyntaxError('Invalid regular expression');
    return new target(...given);
  };
  self.RegExp = new Proxy(RegExp, { construct: compile, apply: (target, _, given) => compile(target, given) });
}`;

test('with the built-ins of Safari 15.4, the app starts offline and has gzip', async ({ page }, testInfo) => {
  const root = testInfo.outputPath('old');
  cpSync(thisVersion.outDir, root, { recursive: true });
  writeFileSync(join(root, 'sw.js'), safari15Script + readFileSync(join(root, 'sw.js'), 'utf8'));
  await page.addInitScript(safari15Script);
  const site = await serve({ root, noStore: true });
  try {
    await open(page, site.url);
    await waitForInstall(page);
  } finally {
    await site.close();
  }
  await open(page, `${site.url}concepts/`);
  await expect(page.getByRole('link', { name: /CAP Theorem/ })).toBeVisible();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Key concepts');
  const text = await page.evaluate(() => {
    const compressedStream = new Blob(['lease '.repeat(50_000)]).stream().pipeThrough(new CompressionStream('gzip'));
    return new Response(compressedStream.pipeThrough(new DecompressionStream('gzip'))).text();
  });
  expect(text).toBe('lease '.repeat(50_000));
});

test.describe('without a service worker', () => {
  test.use({ serviceWorkers: 'block' });

  test('with the built-ins of Safari 15.4, a worker gets the fallbacks too, and restores a backup', async ({
    page,
  }) => {
    await page.addInitScript(safari15Script);
    // Every worker loads this file first, so this is the place to remove the worker's built-ins.
    await page.context().route('**/fallbacks.js', async (route) => {
      await route.fulfill({
        contentType: 'text/javascript',
        body: safari15Script + (await (await route.fetch()).text()),
      });
    });
    await open(page, '');
    await firstQuestionOption(page, true).click();
    await open(page, 'you/settings/');
    const downloadPromise = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Save a backup' }).click();
    const workerPromise = page.waitForEvent('worker');
    await page.locator('#backup input[type=file]').setInputFiles(await (await downloadPromise).path());
    await page.getByRole('dialog').getByRole('button', { name: 'Restore progress' }).click();
    await expect(page.getByRole('main')).toContainText(/already/i);
    expect((await workerPromise).url()).toContain('fallbacks.js');
  });

  test('with the built-ins of Safari 15.4, checks, progress and the mixed quiz open', async ({ page }) => {
    await page.addInitScript(safari15Script);
    await open(page, 'check/5.1/');
    await page.getByRole('button', { name: 'Start', exact: true }).click();
    await expect(page.getByRole('button', { name: 'Think so' })).toBeVisible();
    for (const [path, title] of [
      ['you/', /^Progress/],
      ['practise/mixed/', /^Mixed quiz/],
    ] as const) {
      await open(page, path);
      await expect(page).toHaveTitle(title);
    }
  });

  test('a browser that’s too old shows a short message, and doesn’t start the app', async ({ page }) => {
    await page.addInitScript('CSS.supports = () => false;');
    for (const path of ['', 'learn/']) {
      await page.goto(path);
      await expect(page.getByRole('alert')).toHaveText(/^This browser is too old for Quorum, which needs .* 15\.4/);
    }
    // Unlike the front page, the Learn page relies on `boot.js` to request the app's code.
    await expect(page.locator('link[rel=modulepreload]')).toHaveCount(0);
  });

  test.describe('on an iPhone', () => {
    test.use({ userAgent: 'Mozilla/5.0 (iPhone; CPU iPhone OS 17_0 like Mac OS X) Version/17.0 Mobile Safari/604.1' });

    test('the installed app offers to restore progress from the browser, and its calendar reminder has no link', async ({
      page,
    }) => {
      await page.addInitScript('navigator.standalone = true;');
      await open(page, '');
      await expect(page.getByText('If you’ve used Quorum in the browser')).toBeVisible();
      await page.getByRole('link', { name: 'Restore a backup' }).first().click();
      await page.getByText('Daily reminder').click();
      const downloadPromise = page.waitForEvent('download');
      await page.getByRole('button', { name: 'Create calendar file' }).click();
      expect(readFileSync(await (await downloadPromise).path(), 'utf8')).not.toContain('http');
    });
  });
});
