import type { Point } from '#content/figures/drawing.ts';
import { pillWidth } from '#view/ui/drawing/geometry.ts';

export const PILL_LINE_HEIGHT = 13;
const VERTICAL_PADDING = 7;

/** Returns the width and height of a pill. Its text may contain line breaks. */
export function pillSize(text: string): Point {
  const lines = text.split('\n');
  return [Math.max(...lines.map(pillWidth)), lines.length * PILL_LINE_HEIGHT + VERTICAL_PADDING];
}
