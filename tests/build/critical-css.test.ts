import { expect, test } from 'vitest';
import { parseSiteStylesheet } from '#build/critical-css.ts';

function check(css: string, html: string, expected: string) {
  expect(parseSiteStylesheet(css).extractCritical(html)).toBe(expected);
}

const page = '<main class="page wide"><p class="read">…</p></main>';

test('a rule is kept if the page has its class', () => {
  check('.read{a:b}.other{a:b}', page, '.read{a:b}');
});

test('if a rule has several selectors, only those that can match are kept', () => {
  check('.read,.other,h1{a:b}', page, '.read,h1{a:b}');
});

test('a selector needs all of its classes, except for those inside `:not()` and `:is()`', () => {
  const kept = '.page:not(.other){a:b}.page:is(.wide,.other){a:b}.page:not(.other,:has(a)){a:b}';
  check(`.page .other{a:b}${kept}`, page, kept);
});

test('rules without any class are kept, and so is the order of the layers', () => {
  const css = '@layer base,ui;:root[data-theme=dark]{--a:b}@layer base{html{a:b}}@keyframes in{to{a:b}}';
  check(css, page, css);
});

test('layers and media queries without any rules left are removed', () => {
  check('@layer ui{.other{a:b}}@media print{.other{a:b}.read{a:b}}', page, '@media print{.read{a:b}}');
});

test('nested rules are kept together with their parent', () => {
  check('.read{a:b;& .other{a:b}}', page, '.read{a:b;& .other{a:b}}');
});
