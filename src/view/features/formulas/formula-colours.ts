/** Keeps a formula's colours legible in both the light and dark themes, since its author only chose them for one. */

/** Red, green and blue, each from 0 to 255. */
type Rgb = readonly number[];

/** These luminance limits give a contrast ratio of 4.5 against a card's surfaces in the light and dark themes. */
const MAX_LUMINANCE_ON_LIGHT = 0.14;
const MIN_LUMINANCE_ON_DARK = 0.28;

/**
 * Changes a rendered formula's text colours in place. Black and white become the theme's text colour, and any other
 * colour gets a legible version for each theme (`--on-light` and `--on-dark`).
 */
export function adaptFormulaColours(math: Element): void {
  // Temml renders `\rule` as an `mspace` with a black background.
  for (const rule of math.querySelectorAll('mspace[mathbackground]')) {
    rule.setAttribute('mathbackground', 'currentColor');
  }
  for (const element of [math, ...math.querySelectorAll('*')] as MathMLElement[]) {
    const background = element.closest('[mathbackground]:not(mspace)')?.getAttribute('mathbackground');
    const colour = element.style?.color || element.getAttribute('mathcolor');
    if (background && !colour && element.hasAttribute('mathbackground')) {
      // At a luminance of about 0.18, black and white text have the same contrast.
      element.style.color = getLuminance(parseColour(background)) > 0.18 ? 'black' : 'white';
    }
    // Text on the author's own background keeps its colour, because the theme doesn't affect its contrast.
    if (background || !colour || colour === 'transparent') continue;
    const rgb = parseColour(colour);
    const isBlackOrWhite = rgb.every((value) => value === 0) || rgb.every((value) => value === 255);
    element.removeAttribute('mathcolor');
    element.style.color = isBlackOrWhite ? 'var(--ink)' : '';
    if (isBlackOrWhite) continue;
    element.setAttribute('data-coloured', '');
    element.style.setProperty(
      '--on-light',
      mixUntilLegible(rgb, 0, (luminance) => luminance <= MAX_LUMINANCE_ON_LIGHT),
    );
    element.style.setProperty(
      '--on-dark',
      mixUntilLegible(rgb, 255, (luminance) => luminance >= MIN_LUMINANCE_ON_DARK),
    );
  }
}

/** Parses a CSS colour with a canvas, which normalises it to `#rrggbb`. An unrecognised colour gives black. */
function parseColour(colour: string): Rgb {
  const context = document.createElement('canvas').getContext('2d');
  if (context) context.fillStyle = colour;
  const hex =
    typeof context?.fillStyle === 'string' && /^#\w{6}$/.test(context.fillStyle) ? context.fillStyle : '#000000';
  return [1, 3, 5].map((offset) => Number.parseInt(hex.slice(offset, offset + 2), 16));
}

/** Mixes in just enough black (`target` is 0) or white (255) to make the colour legible, in steps of 5%. */
function mixUntilLegible(rgb: Rgb, target: number, isLegible: (luminance: number) => boolean): string {
  const mixes = Array.from({ length: 21 }, (_, step) => rgb.map((value) => value + ((target - value) * step) / 20));
  return `rgb(${(mixes.find((mix) => isLegible(getLuminance(mix))) ?? rgb).map(Math.round).join(' ')})`;
}

/** Returns the relative luminance as defined by WCAG, from 0 to 1. */
function getLuminance(rgb: Rgb): number {
  const [red = 0, green = 0, blue = 0] = rgb.map((value) =>
    value <= 10 ? value / 3294.6 : ((value / 255 + 0.055) / 1.055) ** 2.4,
  );
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}
