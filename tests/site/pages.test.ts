/** Checks the rules that apply to every page, using the built files. */
import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { pagePaths } from '#app/render.tsx';
import { loadContentFromDisk } from '#build/content/content-from-disk.ts';
import { measureSiteBytes } from '#tools/bench/site-bytes.ts';
import { distFolder, repositoryRoot } from '#tests/support/built-site.ts';
import { markupToPlainText } from '#content/text/markup.ts';

const site = measureSiteBytes(distFolder);
const pages = site.pages.map((file) => ({ file, html: site.read(file) }));

/** Returns the file names of the pages for which `rule` returns false. */
const findPagesViolating = (rule: (html: string) => boolean) =>
  pages.filter(({ html }) => !rule(html)).map(({ file }) => file);

test('every route has a page that contains its own path', async () => {
  const paths = await pagePaths(loadContentFromDisk(repositoryRoot).visit().content);
  const pathsWithoutPage = paths.filter((path) => {
    const file = `${path.slice(1)}index.html`;
    return !site.files.includes(file) || !site.read(file).includes(`<div id="app" data-path="${path}">`);
  });
  expect(pathsWithoutPage).toEqual([]);
});

test('a URL without a page gets the empty shell', () => {
  expect(site.read('404.html')).toBe(site.read('shell.html'));
  expect(site.read('shell.html')).toContain('<div id="app"></div>');
});

test('no page can send data to another host', () => {
  const connectSrcPattern = /<meta http-equiv="Content-Security-Policy" content="(?:[^";]+; )*connect-src 'self'; /;
  expect(findPagesViolating((html) => connectSrcPattern.test(html))).toEqual([]);
});

test('every page begins with a policy that allows only its own styles and files from the same host', () => {
  const hasStrictPolicy = (html: string) => {
    const [, stylesheet] = /<style>([^]*?)<\/style>/.exec(html) ?? [];
    const [, policy] = /<head>\s*<meta http-equiv="Content-Security-Policy" content="([^"]+)">/.exec(html) ?? [];
    const hash = createHash('sha256')
      .update(stylesheet ?? '')
      .digest('base64');
    const directives = new Map(policy?.split('; ').map((directive) => [directive.split(' ')[0], directive] as const));
    return (
      directives.get('default-src') === "default-src 'none'" &&
      directives.get('script-src') === "script-src 'self'" &&
      directives.get('style-src') === `style-src 'self' 'sha256-${hash}'`
    );
  };
  expect(findPagesViolating(hasStrictPolicy)).toEqual([]);
});

test('no page has a style attribute, an inline script or a second style element', () => {
  expect(findPagesViolating((html) => !/<[a-z][^<>]*\sstyle=/i.test(html))).toEqual([]);
  expect(
    findPagesViolating((html) => [...html.matchAll(/<script\b[^>]*>/g)].every(([tag]) => /\ssrc="/.test(tag))),
  ).toEqual([]);
  expect(findPagesViolating((html) => html.match(/<style\b/g)?.length === 1)).toEqual([]);
});

test('every file that a page refers to exists', () => {
  const missingFiles = pages.flatMap(({ file, html }) =>
    [...html.matchAll(/<(?:script|link)\b[^>]*\s(?:src|href)="([^"#][^"]*)"/g)]
      .map(([, url]) => url ?? '')
      .filter((url) => !url.startsWith(site.base) || !site.files.includes(url.slice(site.base.length)))
      .map((url) => `${file}: ${url}`),
  );
  expect(missingFiles).toEqual([]);
});

test('a step is only painted once its controls have arrived, but Today doesn’t block rendering', () => {
  expect(site.read('learn/5.1/slow-or-dead/index.html')).toMatch(
    /<link rel="expect" href="#page-end" blocking="render">[^]*<\/head>[^]*<\/main>[^]* id="page-end"/,
  );
  expect(site.read('index.html')).not.toContain('blocking=');
});

test('every page has its own title and exactly one h1', () => {
  const prerenderedPages = pages.filter(({ html }) => !html.includes('<div id="app"></div>'));
  const titles = prerenderedPages.map(({ html }) => /<title>(.*?)<\/title>/.exec(html)?.[1]);
  expect(titles.filter((title, index) => !title || titles.indexOf(title) !== index)).toEqual([]);
  expect(prerenderedPages.filter(({ html }) => html.match(/<h1\b/g)?.length !== 1).map(({ file }) => file)).toEqual([]);
});

test('a section’s summary page has its takeaway as its description and its heading', async () => {
  const { sections } = (await loadContentFromDisk(repositoryRoot).visit().content.module('5.1'))!;
  const { id, takeaway } = sections.find(({ summary }) => summary)!;
  const html = site.read(`learn/5.1/${id}/summary/index.html`);
  const texts = [/<meta name="description" content="([^"]*)"/, /<h1\b[^>]*>(.*?)<\/h1>/].map((pattern) =>
    pattern.exec(html)?.[1]?.replaceAll(/<[^>]*>/g, ''),
  );
  expect(texts).toEqual(Array(2).fill(markupToPlainText(takeaway!)));
});
