/**
 * Generates the CSS for a course's custom accent colours, because the Content Security Policy forbids style attributes.
 */
import type { Track } from '#content/track.ts';

export const builtInHues: readonly string[] = ['amber', 'indigo', 'teal', 'plum'];

export const themes = ['light', 'dark'] as const;
export type Theme = (typeof themes)[number];
type CustomHue = NonNullable<Track['hues']>[number];

/** The backgrounds on which accent colours are used for text: `--paper`, `--sheet` and `--sunk` in `tokens.css`. */
export const surfaceColours: Readonly<Record<Theme, readonly [paper: string, ...string[]]>> = {
  light: ['#faf8f3', '#ffffff', '#f2eee5'],
  dark: ['#15161a', '#1d1f25', '#22252c'],
};

/** The share of the hue in its wash. The rest is the paper colour. */
const WASH_HUE_FRACTION = 0.1;

/** Parses `#rrggbb` into its red, green and blue channels. */
export const parseHexColour = (colour: string): readonly number[] =>
  [1, 3, 5].map((index) => Number.parseInt(colour.slice(index, index + 2), 16));

/** Returns a hue's wash, the pale background made by mixing a little of the hue into the paper colour. */
export function computeWashColour(hue: CustomHue, theme: Theme): string {
  const paper = parseHexColour(surfaceColours[theme][0]);
  const mixedChannels = parseHexColour(hue[theme]).map(
    (value, index) => value * WASH_HUE_FRACTION + (paper[index] ?? 0) * (1 - WASH_HUE_FRACTION),
  );
  return `#${mixedChannels.map((value) => Math.round(value).toString(16).padStart(2, '0')).join('')}`;
}

/** These rules come after those in `tokens.css`, so a course can also override a built-in hue. */
export const generateHueCss = (hues: readonly CustomHue[]): string =>
  hues
    .map((hue) => {
      const wash = `light-dark(${computeWashColour(hue, 'light')}, ${computeWashColour(hue, 'dark')})`;
      return `@layer tokens { [data-hue='${hue.id}'] { --hue: light-dark(${hue.light}, ${hue.dark}); --wash: ${wash}; --bright: var(--hue); --on-bright: var(--paper); } }\n`;
    })
    .join('');
