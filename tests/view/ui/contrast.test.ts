import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { computeContrastRatio } from '#authoring/lint/hue-rules.ts';

const css = readFileSync('src/view/ui/styles/tokens.css', 'utf8');

type Tokens = Readonly<Record<string, string>>;

const colours = [...css.matchAll(/--([\w-]+): light-dark\((#[0-9a-f]{6}), (#[0-9a-f]{6})\);/g)];
const light: Tokens = Object.fromEntries(colours.map(([, name, value]) => [name, value]));
const dark: Tokens = Object.fromEntries(colours.map(([, name, , value]) => [name, value]));

const hues = ['m1', 'm2', 'm3'];
const washes = [...hues.map((hue) => `${hue}-wash`), 'right-wash', 'wrong-wash'];
const surfaces = ['paper', 'sheet', 'sunk'];
const pairs: readonly (readonly [string, string])[] = [
  ...[...surfaces, ...washes].flatMap(
    (surface) =>
      [
        ['ink', surface],
        ['ink-2', surface],
      ] as const,
  ),
  ...[...hues, 'right', 'wrong'].flatMap((hue) =>
    [...surfaces, `${hue}-wash`].map((surface) => [hue, surface] as const),
  ),
];

for (const [theme, tokens] of [
  ['light', light],
  ['dark', dark],
] as const) {
  test(`text has AA contrast on every background in the ${theme} theme`, () => {
    const weak = pairs.filter(([words, paper]) => computeContrastRatio(tokens[words] ?? '', tokens[paper] ?? '') < 4.5);
    expect(weak).toEqual([]);
  });
}

test('every colour has a value for each theme', () => {
  expect(css.match(/#[0-9a-f]{3,8}\b/gi)).toHaveLength(2 * colours.length);
  expect(colours.length).toBeGreaterThan(0);
});
