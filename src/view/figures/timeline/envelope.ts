import type { Point } from '#content/figures/drawing.ts';

/** The path of an envelope, 14 by 10 units around its centre. It marks a message in flight, and that message's button. */
export const envelopePath = ([x, y]: Point): string => `M${x - 7} ${y - 5}h14v10h-14zm14 0l-7 6l-7 -6`;
