/** The few things that every drawing is made of. They belong inside an `svg` with the class `canvas`. */
import type { DrawingNode, Point } from '#content/figures/drawing.ts';
import styles from './drawing.module.css';
import { getNodeHalfSize, pillWidth } from './geometry.ts';

const moved = ([x, y]: Point): string => `translate(${x} ${y})`;

interface NodeProps extends Omit<DrawingNode, 'id'> {
  /** By default, a node glows if it is large and filled. */
  readonly hasGlow?: boolean;
}

export function NodeShape({ at, label, name, state, size, hue, hasCrown, hasGlow }: NodeProps) {
  const [across, down] = getNodeHalfSize({ label, size });
  const outline = (grown: number, style: string | undefined) => (
    <rect
      class={style}
      x={-across - grown}
      y={-down - grown}
      width={2 * (across + grown)}
      height={2 * (down + grown)}
      rx={down + grown}
    />
  );
  return (
    <g transform={moved(at)} data-hue={hue} data-state={state}>
      {(hasGlow ?? (size === 'large' && state === 'filled')) && outline(9, styles.glow)}
      {outline(0, styles.node)}
      {label && <text class={styles.label}>{label}</text>}
      {state === 'down' && <Cross at={label ? [across - 2, 2 - down] : [0, 0]} />}
      {hasCrown && <Crown at={[0, -down - 9]} />}
      {name && <TextShape at={[0, down + (size === 'large' ? 17 : 10)]} text={name} />}
    </g>
  );
}

/** An envelope, or a pill with a label. */
export function WireMessage({ at, label }: { readonly at: Point; readonly label?: string | undefined }) {
  const width = label ? pillWidth(label) : 18;
  return (
    <g class={styles.message} transform={moved(at)}>
      <rect x={-width / 2} y={label ? -9 : -6.5} width={width} height={label ? 18 : 13} rx={label ? 9 : 3} />
      {label ? <text>{label}</text> : <path d="M-8-5l8 6 8-6" />}
    </g>
  );
}

export const Crown = ({ at }: { readonly at: Point }) => (
  <path class={styles.crown} transform={moved(at)} d="M-8 6L-9-4l5 4 4-7 4 7 5-4-1 10z" />
);

export const Cross = ({ at }: { readonly at: Point }) => (
  <path class={styles.cross} transform={moved(at)} d="M-5-5L5 5M5-5L-5 5" />
);

export const TextShape = ({ at: [x, y], text }: { readonly at: Point; readonly text: string }) => (
  <text class={styles.note} x={x} y={y}>
    {text}
  </text>
);
