import type { MessageDisplayKind } from '#optional/lab/rules/guides/guide.ts';
import styles from './lab-stage.module.css';

/** The SVG paths of a shape's outline and of the symbol inside it. */
type ShapePaths = readonly [outline: string, symbol: string];

const ENVELOPE: ShapePaths = ['M-8-6h16v12h-16z', 'M-7-5l7 5.5 7-5.5'];

const SHAPES_BY_KIND: Readonly<Record<MessageDisplayKind, ShapePaths>> = {
  routine: ENVELOPE,
  question: ENVELOPE,
  data: ENVELOPE,
  answer: ['M0-7a7 7 0 1 0 0 14 7 7 0 1 0 0-14', 'M-3.2 0l2.3 2.6 4-5'],
  refusal: ['M0-8.5l8.5 8.5-8.5 8.5-8.5-8.5z', 'M-3.2 0h6.4'],
};

/**
 * A message's icon, drawn around the origin: a tick in a circle for `answer`, a dash in a diamond for `refusal`, and
 * otherwise an envelope. The stylesheet fills the envelope for `data` and shrinks it for `routine`.
 */
export function MessageShape({ kind }: { readonly kind: MessageDisplayKind }) {
  const [outline, symbol] = SHAPES_BY_KIND[kind];
  return (
    <g class={styles.shape} data-kind={kind}>
      <path d={outline} />
      <path d={symbol} />
    </g>
  );
}
