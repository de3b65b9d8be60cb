/** Keeps the colours of a formula legible in both themes, since its author has chosen them for only one. */

type Rgb = readonly number[];

/** The luminances that have a contrast of 4.5 to the surfaces of a card in the light and in the dark theme. */
const MOST_ON_LIGHT = 0.14;
const LEAST_ON_DARK = 0.28;

export function adaptFormulaColours(math: Element): void {
  // Temml draws a rule as a black space.
  for (const rule of math.querySelectorAll('mspace[mathbackground]')) {
    rule.setAttribute('mathbackground', 'currentColor');
  }
  for (const part of [math, ...math.querySelectorAll('*')] as MathMLElement[]) {
    const fill = part.closest('[mathbackground]:not(mspace)')?.getAttribute('mathbackground');
    const colour = part.style?.color || part.getAttribute('mathcolor');
    if (fill && !colour && part.hasAttribute('mathbackground')) {
      part.style.color = luminanceOf(rgbOf(fill)) > 0.18 ? 'black' : 'white';
    }
    if (fill || !colour || colour === 'transparent') continue;
    const rgb = rgbOf(colour);
    const isInk = rgb.every((value) => value === 0) || rgb.every((value) => value === 255);
    part.removeAttribute('mathcolor');
    part.style.color = isInk ? 'var(--ink)' : '';
    if (isInk) continue;
    part.setAttribute('data-coloured', '');
    part.style.setProperty(
      '--on-light',
      mixedUntil(rgb, 0, (luminance) => luminance <= MOST_ON_LIGHT),
    );
    part.style.setProperty(
      '--on-dark',
      mixedUntil(rgb, 255, (luminance) => luminance >= LEAST_ON_DARK),
    );
  }
}

/** A canvas gives any colour back as `#rrggbb`, and black for one that it does not know. */
function rgbOf(colour: string): Rgb {
  const context = document.createElement('canvas').getContext('2d');
  if (context) context.fillStyle = colour;
  const hex =
    typeof context?.fillStyle === 'string' && /^#\w{6}$/.test(context.fillStyle) ? context.fillStyle : '#000000';
  return [1, 3, 5].map((at) => Number.parseInt(hex.slice(at, at + 2), 16));
}

/** Adds as little black (0) or white (255) as is needed. */
function mixedUntil(rgb: Rgb, target: number, isLegible: (luminance: number) => boolean): string {
  const mixes = Array.from({ length: 21 }, (_, step) => rgb.map((value) => value + ((target - value) * step) / 20));
  return `rgb(${(mixes.find((mix) => isLegible(luminanceOf(mix))) ?? rgb).map(Math.round).join(' ')})`;
}

/** The relative luminance of WCAG, from 0 to 1. */
function luminanceOf(rgb: Rgb): number {
  const [red = 0, green = 0, blue = 0] = rgb.map((value) =>
    value <= 10 ? value / 3294.6 : ((value / 255 + 0.055) / 1.055) ** 2.4,
  );
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}
