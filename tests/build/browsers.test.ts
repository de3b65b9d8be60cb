import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createBuilder, type Plugin } from 'vite';
import { expect, onTestFinished, test } from 'vitest';
import { browserCheckPlugin } from '#build/browsers/browsers-plugin.ts';
import { polyfilledFeatures, oldestBrowsers } from '#build/browsers/oldest-browsers.ts';
import { checkScriptCompat } from '#build/browsers/script-features.ts';
import { checkStyleCompat } from '#build/browsers/style-features.ts';

const findUnsupportedInScript = (code: string) =>
  checkScriptCompat([{ file: 'a.ts', code }]).map(({ feature }) => feature);
const findUnsupportedInStyle = (css: string) => checkStyleCompat('a.css', css).map(({ feature }) => feature);

test.each([
  ['Object.groupBy(list, kind)', 'Object.groupBy'],
  ['Response.json(note)', 'Response.json'],
  ['AbortSignal.timeout(5)', 'AbortSignal.timeout'],
  ['new OffscreenCanvas(1, 1)', 'OffscreenCanvas'],
  ['window.requestIdleCallback(run)', 'requestIdleCallback'],
  ['navigator.setAppBadge(1)', 'navigator.setAppBadge'],
  ['text.isWellFormed()', 'isWellFormed'],
  ['form.requestSubmit()', 'requestSubmit'],
  ['/[a]/v.test(text)', 'unicodeSets'],
])('the build rejects the script %s', (code, feature) => {
  expect(findUnsupportedInScript(code)).toContain(feature);
});

test.each([
  'list.at(-1); structuredClone(list); URL.createObjectURL(blob)',
  'list.toSorted(); new CompressionStream("gzip")',
  'if ("requestIdleCallback" in window) requestIdleCallback(run)',
  'if (typeof OffscreenCanvas !== "undefined") new OffscreenCanvas(1, 1)',
  'if (typeof self.scheduler?.yield === "function") self.scheduler.yield()',
  'navigator.setAppBadge?.(1)',
  'class Highlight { isWellFormed() {} } new Highlight().isWellFormed()',
])('the build accepts the script %s', (code) => {
  expect(findUnsupportedInScript(code)).toEqual([]);
});

/** Builds a site from one script, which is either bundled or copied from `public/`. */
async function buildSiteWithScript(file: 'main.js' | 'public/boot.js', code: string): Promise<void> {
  const root = mkdtempSync(join(tmpdir(), 'quorum-browsers-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  mkdirSync(join(root, 'public'));
  writeFileSync(join(root, 'main.js'), 'console.log(1)');
  writeFileSync(join(root, file), code);
  const sitePlugin: Plugin = {
    name: 'site',
    buildApp: async (builder) => void (await builder.build(builder.environments.client!)),
  };
  const build = { rolldownOptions: { input: join(root, 'main.js') } };
  const plugins = [browserCheckPlugin(root), sitePlugin];
  await (await createBuilder({ root, configFile: false, logLevel: 'silent', plugins, build })).buildApp();
}

test.each([
  ['main.js', 'name.split(/(?<=a) /)', 'lookbehind_assertion'],
  ['main.js', 'name.split(new RegExp(`(?<!a)${name}`))', 'lookbehind_assertion'],
  ['main.js', 'name.split(new RegExp(String.raw`(?<!\\b)a` + name))', 'lookbehind_assertion in “(?<!\\b)a'],
  ['main.js', 'const part = "(?<" + "=a)"; name.split(new RegExp(part))', 'lookbehind_assertion'],
  ['main.js', 'name.split(new RegExp("(?i:a)" + name))', 'modifier'],
  ['public/boot.js', 'name.split(/(?<=a) /)', 'boot.js uses lookbehind_assertion'],
] as const)('the build rejects a %s that has the regular expression in %s', async (file, code, expectedMessage) => {
  await expect(buildSiteWithScript(file, code)).rejects.toThrow(expectedMessage);
});

test('the build accepts named and non-capturing groups, and a lookahead', async () => {
  await expect(buildSiteWithScript('main.js', 'name.split(/(?<name>a)(?:b)(?!c)/)')).resolves.toBeUndefined();
});

test.each([
  ['a { color: color-mix(in oklab, red, blue) }', 'color-mix()'],
  ['a { color: red; color: color-mix(in oklab, var(--a), blue) }', 'color-mix()'],
  ['a { overflow: clip }', 'overflow: clip'],
  ['a { height: 2lh }', 'lh'],
  ['a { anchor-name: --a }', 'anchor-name'],
  ['a { &:user-invalid { color: red } }', ':user-invalid'],
  ['@starting-style { a { color: red } }', '@starting-style'],
  ['a { text-decoration: line-through 2px }', 'text-decoration with a thickness'],
  ['a { text-decoration: underline var(--hue) }', 'text-decoration with a colour or a style'],
  ['a { text-decoration: underline red }', 'text-decoration with a colour or a style'],
  ['a { content: "★" / "star" }', 'content with an alternative text'],
  ['a { align-items: last baseline }', 'align-items with the last baseline'],
  ['@media (width < 900px) { a { color: red } }', '@media with “<”, “>”, “not” or “or”'],
  ['a { @media (300px <= height) and (900px > width) { color: red } }', '@media with “<”, “>”, “not” or “or”'],
  ['@media not (hover: hover) { a { color: red } }', '@media with “<”, “>”, “not” or “or”'],
  ['@media (hover: none) or (max-width: 9px) { a { color: red } }', '@media with “<”, “>”, “not” or “or”'],
  ['@media (scripting: none) { a { color: red } }', '@media (scripting)'],
])('the build rejects the style %s', (css, feature) => {
  expect(findUnsupportedInStyle(css)).toContain(feature);
});

test.each([
  'a:has(b) { height: 100dvh; color: light-dark(#000, #fff); text-wrap: balance }',
  'a { overflow: hidden; overflow: clip }',
  '@supports (height: 1lh) { a { height: 2lh } }',
  'a { text-decoration: underline overline; text-decoration-thickness: 2px; content: "a / b" }',
  '@media (300px <= height <= 560px) and (max-width: 899px), (orientation: portrait) { a { color: red } }',
  '@media not print { @media (forced-colors: active) { a { color: red } } }',
])('the build accepts the style %s', (css) => {
  expect(findUnsupportedInStyle(css)).toEqual([]);
});

test('an issue includes the line, the browser and advice', () => {
  expect(checkStyleCompat('a.css', 'a {\n  overflow: clip;\n}')).toEqual([
    {
      file: 'a.css:2',
      feature: 'overflow: clip',
      browser: 'Safari 15.4',
      advice: expect.stringContaining('@supports'),
    },
  ]);
});

test('boot.js names the oldest supported browsers, and uses syntax that even older ones can parse', () => {
  const { safari, chrome, firefox } = oldestBrowsers;
  const code = readFileSync('public/boot.js', 'utf8').replaceAll(/^\s*\/\/.*$/gm, '');
  expect(code).toContain(`Safari or iOS ${safari}, Chrome ${chrome} or Firefox ${firefox}`);
  expect(code).not.toMatch(/\?[.?]/);
});

test.each(Object.keys(polyfilledFeatures))('the polyfill for %s, which the check relies on, really exists', (name) => {
  const source = readFileSync('src/device/fallbacks/fallbacks.ts', 'utf8');
  expect(source.replaceAll('-', '').toLowerCase()).toMatch(new RegExp(`[ .]${name.toLowerCase()}(:|\\.js)`));
});
