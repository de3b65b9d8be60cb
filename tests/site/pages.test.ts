/** Rules for every page, checked in the built files. */
import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { pagePaths } from '#view/app/render.tsx';
import { loadContentFromDisk } from '#build/content-from-disk.ts';
import { measureSiteBytes } from '#build/site-bytes.ts';
import { distFolder, repositoryRoot } from '#tests/support/built-site.ts';

const site = measureSiteBytes(distFolder);
const pages = site.pages.map((file) => ({ file, html: site.read(file) }));

/** The files of all pages that break a rule. */
const breaking = (rule: (html: string) => boolean) => pages.filter(({ html }) => !rule(html)).map(({ file }) => file);

test('every route has a page that contains its own path', async () => {
  const paths = await pagePaths(loadContentFromDisk(repositoryRoot).visit().content);
  const wrong = paths.filter((path) => {
    const file = `${path.slice(1)}index.html`;
    return !site.files.includes(file) || !site.read(file).includes(`<div id="app" data-path="${path}">`);
  });
  expect(wrong).toEqual([]);
});

test('an address without a page gets the empty shell', () => {
  expect(site.read('404.html')).toBe(site.read('shell.html'));
  expect(site.read('shell.html')).toContain('<div id="app"></div>');
});

test('no page can send data to another host', () => {
  const mayConnect = /<meta http-equiv="Content-Security-Policy" content="(?:[^";]+; )*connect-src 'self'; /;
  expect(breaking((html) => mayConnect.test(html))).toEqual([]);
});

test('every page begins with a policy that allows only its own styles and files from the same host', () => {
  const holds = (html: string) => {
    const [, stylesheet] = /<style>([^]*?)<\/style>/.exec(html) ?? [];
    const [, policy] = /<head>\s*<meta http-equiv="Content-Security-Policy" content="([^"]+)">/.exec(html) ?? [];
    const hash = createHash('sha256')
      .update(stylesheet ?? '')
      .digest('base64');
    const allows = new Map(policy?.split('; ').map((directive) => [directive.split(' ')[0], directive] as const));
    return (
      allows.get('default-src') === "default-src 'none'" &&
      allows.get('script-src') === "script-src 'self'" &&
      allows.get('style-src') === `style-src 'self' 'sha256-${hash}'`
    );
  };
  expect(breaking(holds)).toEqual([]);
});

test('no page has a style attribute, an inline script or a second style element', () => {
  expect(breaking((html) => !/<[a-z][^<>]*\sstyle=/i.test(html))).toEqual([]);
  expect(breaking((html) => [...html.matchAll(/<script\b[^>]*>/g)].every(([tag]) => /\ssrc="/.test(tag)))).toEqual([]);
  expect(breaking((html) => html.match(/<style\b/g)?.length === 1)).toEqual([]);
});

test('every file that a page refers to exists', () => {
  const missing = pages.flatMap(({ file, html }) =>
    [...html.matchAll(/<(?:script|link)\b[^>]*\s(?:src|href)="([^"#][^"]*)"/g)]
      .map(([, url]) => url ?? '')
      .filter((url) => !url.startsWith(site.base) || !site.files.includes(url.slice(site.base.length)))
      .map((url) => `${file}: ${url}`),
  );
  expect(missing).toEqual([]);
});

test('a step is painted only once its controls have arrived, while Today waits for nothing', () => {
  expect(site.read('learn/5.1/slow-or-dead/index.html')).toMatch(
    /<link rel="expect" href="#main" blocking="render">[^]*<\/head>[^]*<main[^>]* id="main"/,
  );
  expect(site.read('index.html')).not.toContain('blocking=');
});

test('every page has its own title and exactly one h1', () => {
  const withBody = pages.filter(({ html }) => !html.includes('<div id="app"></div>'));
  const titles = withBody.map(({ html }) => /<title>(.*?)<\/title>/.exec(html)?.[1]);
  expect(titles.filter((title, index) => !title || titles.indexOf(title) !== index)).toEqual([]);
  expect(withBody.filter(({ html }) => html.match(/<h1\b/g)?.length !== 1).map(({ file }) => file)).toEqual([]);
});
