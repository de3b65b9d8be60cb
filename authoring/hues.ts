/** The accent colours that a course defines for itself. The policy of the pages allows no style attribute, so they become CSS. */
import type { Track } from '#content/track.ts';

export const builtInHues: readonly string[] = ['amber', 'indigo', 'teal', 'plum'];

export const themes = ['light', 'dark'] as const;
export type Theme = (typeof themes)[number];
type OwnHue = NonNullable<Track['hues']>[number];

/** `--paper`, `--sheet` and `--sunk` of `tokens.css`, on which accent colours are used for text. */
export const surfaceColours: Readonly<Record<Theme, readonly [paper: string, ...string[]]>> = {
  light: ['#faf8f3', '#ffffff', '#f2eee5'],
  dark: ['#15161a', '#1d1f25', '#22252c'],
};

const WASH_SHARE = 0.1;

export const parseHexColour = (colour: string): readonly number[] =>
  [1, 3, 5].map((index) => Number.parseInt(colour.slice(index, index + 2), 16));

/** The pale background of a hue: a little of its colour on the paper. */
export function computeWashColour(hue: OwnHue, theme: Theme): string {
  const paper = parseHexColour(surfaceColours[theme][0]);
  const mixed = parseHexColour(hue[theme]).map(
    (value, index) => value * WASH_SHARE + (paper[index] ?? 0) * (1 - WASH_SHARE),
  );
  return `#${mixed.map((value) => Math.round(value).toString(16).padStart(2, '0')).join('')}`;
}

/** Rules that follow those of `tokens.css`, so a course can also give a built-in name another colour. */
export const generateHueCss = (hues: readonly OwnHue[]): string =>
  hues
    .map((hue) => {
      const wash = `light-dark(${computeWashColour(hue, 'light')}, ${computeWashColour(hue, 'dark')})`;
      return `@layer tokens { [data-hue='${hue.id}'] { --hue: light-dark(${hue.light}, ${hue.dark}); --wash: ${wash}; --bright: var(--hue); --on-bright: var(--paper); } }\n`;
    })
    .join('');
