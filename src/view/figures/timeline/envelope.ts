import type { Point } from '#content/figures/drawing.ts';

/** Returns the SVG path of a 14 × 10 envelope centred on a point. It marks in-flight messages and their buttons. */
export const envelopePath = ([x, y]: Point): string => `M${x - 7} ${y - 5}h14v10h-14zm14 0l-7 6l-7 -6`;
