import { expect, test } from 'vitest';
import { parseSiteStylesheet } from '#build/site/critical-css.ts';

function expectCriticalCss(css: string, html: string, expected: string) {
  expect(parseSiteStylesheet(css).extractCritical(html)).toBe(expected);
}

const page = '<main class="page wide"><p class="read">…</p></main>';

test('a rule is kept if the page has its class', () => {
  expectCriticalCss('.read{a:b}.other{a:b}', page, '.read{a:b}');
});

test('if a rule has several selectors, only those that can match are kept', () => {
  expectCriticalCss('.read,.other,h1{a:b}', page, '.read,h1{a:b}');
});

test('a selector needs all of its classes, except for those inside `:not()` and `:is()`', () => {
  const keptRules = '.page:not(.other){a:b}.page:is(.wide,.other){a:b}.page:not(.other,:has(a)){a:b}';
  expectCriticalCss(`.page .other{a:b}${keptRules}`, page, keptRules);
});

test('rules without a class are kept, and so is the layer order', () => {
  const css = '@layer base,ui;:root[data-theme=dark]{--a:b}@layer base{html{a:b}}@keyframes in{to{a:b}}';
  expectCriticalCss(css, page, css);
});

test('layers and media queries that end up empty are removed', () => {
  expectCriticalCss('@layer ui{.other{a:b}}@media print{.other{a:b}.read{a:b}}', page, '@media print{.read{a:b}}');
});

test('nested rules are kept together with their parent', () => {
  expectCriticalCss('.read{a:b;& .other{a:b}}', page, '.read{a:b;& .other{a:b}}');
});
