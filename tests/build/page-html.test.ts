import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { parseSiteStylesheet } from '#build/site/critical-css.ts';
import { createPageTemplate, buildPageHtml, type PageHtmlOptions } from '#build/site/page-html.ts';

const template = `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8" />
    <script src="/boot.js"></script>
    <title>Quorum</title>
    <script type="module" crossorigin src="/assets/base.js"></script>
    <script type="module" crossorigin src="/assets/shell.js"></script>
    <link rel="stylesheet" crossorigin href="/assets/style-1.css">
  </head>
  <body>
    <div id="app"></div>
  </body>
</html>`;

const stylesheet = parseSiteStylesheet('h1{color:red}.other{color:blue}');
const pageTemplate = createPageTemplate(template, stylesheet, '/assets/style-1.css', [
  '<link rel="icon" href="/icon.svg">',
]);

const buildPage = (overrides: Partial<PageHtmlOptions>) =>
  buildPageHtml(pageTemplate, {
    title: 'Learn',
    description: 'A course',
    scriptUrls: [],
    contentUrls: [],
    body: { path: '/learn/', html: '<h1>Learn</h1>' },
    ...overrides,
  });

test('the security policy comes first, and allows only the page’s own styles and files from the same host', () => {
  const html = buildPage({});
  const hash = createHash('sha256').update('h1{color:red}').digest('base64');
  expect(html).toMatch(/<head>\n<meta http-equiv="Content-Security-Policy"/);
  expect(html).toContain(`style-src 'self' 'sha256-${hash}'`);
  expect(html).toContain('<style>h1{color:red}</style>');
});

test('the full stylesheet is deferred, and comes after the inline critical CSS', () => {
  expect(buildPage({})).toContain('</style>\n<link data-late="stylesheet" crossorigin href="/assets/style-1.css">');
  expect(buildPage({})).not.toContain('rel="stylesheet"');
});

test('a page with a small stylesheet loads the full one on demand, and lists it last so that its order wins', () => {
  const html = buildPage({ returning: { scriptUrls: [], contentUrls: [], stylesheet: '/assets/daily-1.css' } });
  expect([...html.matchAll(/<link data-([\w-]+)="stylesheet".*href="(.*)">/g)].map((link) => link.slice(1))).toEqual([
    ['daily', '/assets/daily-1.css'],
    ['on-demand', '/assets/style-1.css'],
  ]);
});

test('a page includes its own path, so that the app knows which page it’s taking over', () => {
  expect(buildPage({})).toContain('<div id="app" data-path="/learn/"><h1>Learn</h1></div>');
});

test('the shell has neither content nor a path', () => {
  expect(buildPage({ body: null })).toContain('<div id="app"></div>');
});

test('a page lists the files that it will need, but loads none of them before the first paint', () => {
  const html = buildPage({ scriptUrls: ['/assets/a.js'], contentUrls: ['/content/track.json'] });
  const deferredLinks = [...html.matchAll(/<link data-late="(.*?)" crossorigin href="([^"]+)">/g)].map(
    ([, kind, url]) => [kind, url],
  );
  expect(deferredLinks).toEqual([
    ['modulepreload', '/assets/shell.js'],
    ['modulepreload', '/assets/base.js'],
    ['modulepreload', '/assets/a.js'],
    ['preload" as="fetch', '/content/track.json'],
    ['stylesheet', '/assets/style-1.css'],
  ]);
  expect(html).not.toMatch(/<script type="module"|rel="(modulepreload|preload)"/);
});

test('the home page preloads its own files, but doesn’t run them or fetch the files for returning learners', () => {
  const html = buildPage({
    body: { path: '/', html: '<h1>Today</h1>' },
    contentUrls: ['/content/track.json'],
    returning: { scriptUrls: ['/assets/store.js'], contentUrls: [] },
  });
  const preloadedUrls = [...html.matchAll(/ rel="\w*preload"[^>]* href="([^"]+)"/g)].map(([, url]) => url);
  expect(preloadedUrls).toEqual(['/assets/shell.js', '/assets/base.js', '/content/track.json']);
  expect(html).not.toContain('<script type="module"');
});

test('boot.js comes after the links, including those that only a returning learner needs', () => {
  const html = buildPage({ returning: { scriptUrls: ['/assets/store.js'], contentUrls: [] } });
  expect(html).toContain(
    '<link data-daily="modulepreload" crossorigin href="/assets/store.js">\n<script async src="/boot.js"></script>\n</head>',
  );
  expect(html.match(/<script/g)).toHaveLength(1);
});

test('special characters in a title are escaped', () => {
  expect(buildPage({ title: 'R + W > N & "quorum"' })).toContain(
    '<title>R + W &gt; N &amp; &quot;quorum&quot;</title>',
  );
});

test('dollar signs in a page aren’t treated as replacement patterns', () => {
  expect(buildPage({ body: { path: '/', html: "<p>$& $' $1</p>" } })).toContain("<p>$& $' $1</p>");
});

test.each([
  ['a style attribute', '<p style="color:red">'],
  ['a style attribute between others', '<p class="a" style=color:red id="b">'],
  ['a style element', '<style>p{}</style>'],
  ['a script', '<script src="/x.js"></script>'],
  ['an inline handler', '<a onclick="go()">'],
])('a page with %s fails the build', (_, html) => {
  expect(() => buildPage({ body: { path: '/', html } })).toThrow('which the content security policy refuses');
});

test('a page may mention styles and scripts in its text', () => {
  const html = '<p>Set style="x" and onclick= in &lt;script> by hand.</p>';
  expect(buildPage({ body: { path: '/', html } })).toContain(html);
});

test('a stylesheet that refers to a file fails the build', () => {
  expect(() =>
    createPageTemplate(template, parseSiteStylesheet('p{background:url(/paper.png)}'), '/assets/style-1.css', []),
  ).toThrow('names a file');
});
