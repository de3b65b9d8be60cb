import type { Point } from '#content/figures/drawing.ts';
import { pillWidth } from '#view/ui/drawing/geometry.ts';

export const PILL_LINE_HEIGHT = 13;
const PADDING = 7;

/** The width and height of a pill, whose text may contain line breaks. */
export function pillSize(text: string): Point {
  const lines = text.split('\n');
  return [Math.max(...lines.map(pillWidth)), lines.length * PILL_LINE_HEIGHT + PADDING];
}
