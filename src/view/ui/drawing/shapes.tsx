/** The basic shapes that drawings are made of. Render them inside an `svg` that has `svgCanvasClass`. */
import type { DrawingNode, Point } from '#content/figures/drawing.ts';
import styles from './drawing.module.css';
import { getNodeHalfSize, pillWidth } from './geometry.ts';

const translateTo = ([x, y]: Point): string => `translate(${x} ${y})`;

interface NodeShapeProps extends Omit<DrawingNode, 'id'> {
  /** By default, a node glows if it's large and filled. */
  readonly hasGlow?: boolean;
}

export function NodeShape({ at, label, name, state, size, hue, hasCrown, hasGlow }: NodeShapeProps) {
  const [halfWidth, halfHeight] = getNodeHalfSize({ label, size });
  const renderOutline = (padding: number, className: string | undefined) => (
    <rect
      class={className}
      x={-halfWidth - padding}
      y={-halfHeight - padding}
      width={2 * (halfWidth + padding)}
      height={2 * (halfHeight + padding)}
      rx={halfHeight + padding}
    />
  );
  return (
    <g transform={translateTo(at)} data-hue={hue} data-state={state}>
      {(hasGlow ?? (size === 'large' && state === 'filled')) && renderOutline(9, styles.glow)}
      {renderOutline(0, styles.node)}
      {label && <text class={styles.label}>{label}</text>}
      {state === 'down' && <Cross at={label ? [halfWidth - 2, 2 - halfHeight] : [0, 0]} />}
      {hasCrown && <Crown at={[0, -halfHeight - 9]} />}
      {name && <TextShape at={[0, halfHeight + (size === 'large' ? 17 : 10)]} text={name} />}
    </g>
  );
}

/** Draws a message as an envelope, or as a pill if it has a label. */
export function WireMessage({ at, label }: { readonly at: Point; readonly label?: string | undefined }) {
  const width = label ? pillWidth(label) : 18;
  return (
    <g class={styles.message} transform={translateTo(at)}>
      <rect x={-width / 2} y={label ? -9 : -6.5} width={width} height={label ? 18 : 13} rx={label ? 9 : 3} />
      {label ? <text>{label}</text> : <path d="M-8-5l8 6 8-6" />}
    </g>
  );
}

export const Crown = ({ at }: { readonly at: Point }) => (
  <path class={styles.crown} transform={translateTo(at)} d="M-8 6L-9-4l5 4 4-7 4 7 5-4-1 10z" />
);

export const Cross = ({ at }: { readonly at: Point }) => (
  <path class={styles.cross} transform={translateTo(at)} d="M-5-5L5 5M5-5L-5 5" />
);

export const TextShape = ({ at: [x, y], text }: { readonly at: Point; readonly text: string }) => (
  <text class={styles.note} x={x} y={y}>
    {text}
  </text>
);
