import type { DrawingWire, Point } from '#content/figures/drawing.ts';
import styles from './drawing.module.css';

interface WireProps extends Pick<DrawingWire, 'state' | 'hue' | 'isCurved' | 'hasArrow'> {
  readonly from: Point;
  /** Where the line ends. */
  readonly tip: Point;
}

export function Wire({ from: [fromX, fromY], tip: [x, y], state, hue, isCurved, hasArrow }: WireProps) {
  const middleX = (fromX + x) / 2;
  const degrees = Math.round((Math.atan2(isCurved ? 0 : y - fromY, x - fromX) * 180) / Math.PI);
  return (
    <g class={styles.wire} data-hue={hue} data-state={state}>
      <path d={`M${fromX} ${fromY}${isCurved ? `C${middleX} ${fromY} ${middleX} ${y} ` : 'L'}${x} ${y}`} />
      {hasArrow && (
        <path class={styles.arrow} transform={`translate(${x} ${y}) rotate(${degrees})`} d="M-5-4L0 0-5 4" />
      )}
    </g>
  );
}
