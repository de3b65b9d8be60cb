import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { builtInHues, surfaceColours } from '#authoring/hues.ts';
import { lintFixtureAfter, fixturePaths } from '../fixture.ts';

const lintCustomHue = (light: string, dark: string) =>
  lintFixtureAfter(({ track, module }) => {
    track.hues = [{ id: 'rust', light, dark }];
    module.hue = 'rust';
  });

test('a module may have a colour that its course defines', () => {
  expect(lintCustomHue('#8a3b12', '#f0a57a')).toEqual([]);
});

test('an unknown colour is rejected with a list of the valid ones', () => {
  expect(lintFixtureAfter(({ module }) => void (module.hue = 'rust'))).toEqual([
    `${fixturePaths.module}: hue: there is no hue rust; choose one of amber, indigo, teal, plum, or add it to hues in track.json`,
  ]);
});

test('a colour with too little contrast for text is rejected', () => {
  expect(lintCustomHue('#faf8f3', '#15161a')).toEqual([
    `${fixturePaths.track}: hues[0].light: its contrast is 1 and text needs 4.5, so choose a darker colour`,
    `${fixturePaths.track}: hues[0].dark: its contrast is 1 and text needs 4.5, so choose a lighter colour`,
  ]);
});

test('the linter uses the same hues and backgrounds as the stylesheet', () => {
  const css = readFileSync('src/view/ui/styles/tokens.css', 'utf8');
  expect([...css.matchAll(/\[data-hue='(\w+)'\]/g)].map(([, name]) => name)).toEqual(builtInHues);
  for (const [index, name] of ['paper', 'sheet', 'sunk'].entries()) {
    expect(css).toContain(`--${name}: light-dark(${surfaceColours.light[index]}, ${surfaceColours.dark[index]});`);
  }
});
