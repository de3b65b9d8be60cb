import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { computeContrastRatio } from '#authoring/lint/hue-rules.ts';

const tokensCss = readFileSync('src/view/ui/styles/tokens.css', 'utf8');

type Tokens = Readonly<Record<string, string>>;

/** Each match captures a token's name, its light value and its dark value. */
const colourMatches = [...tokensCss.matchAll(/--([\w-]+): light-dark\((#[0-9a-f]{6}), (#[0-9a-f]{6})\);/g)];
const lightTokens: Tokens = Object.fromEntries(colourMatches.map(([, name, value]) => [name, value]));
const darkTokens: Tokens = Object.fromEntries(colourMatches.map(([, name, , value]) => [name, value]));

const hues = ['m1', 'm2', 'm3'];
/** A wash is a tinted background that goes with a hue. */
const washes = [...hues.map((hue) => `${hue}-wash`), 'right-wash', 'wrong-wash'];
const surfaces = ['paper', 'sheet', 'sunk'];
/** Each pair names a text colour and a background colour that it can appear on. */
const colourPairs: readonly (readonly [string, string])[] = [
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
  ['light', lightTokens],
  ['dark', darkTokens],
] as const) {
  test(`text has AA contrast on every background in the ${theme} theme`, () => {
    // WCAG level AA requires a contrast ratio of at least 4.5 for normal text.
    const lowContrastPairs = colourPairs.filter(
      ([foreground, background]) => computeContrastRatio(tokens[foreground] ?? '', tokens[background] ?? '') < 4.5,
    );
    expect(lowContrastPairs).toEqual([]);
  });
}

test('every colour has a value for each theme', () => {
  // The counts only agree if every hex colour in the file is one half of a `light-dark()` pair.
  expect(tokensCss.match(/#[0-9a-f]{3,8}\b/gi)).toHaveLength(2 * colourMatches.length);
  expect(colourMatches.length).toBeGreaterThan(0);
});
