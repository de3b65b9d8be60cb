/**
 * Draws every running system: round nodes in fixed places, with at most one straight wire for each pair. It knows nothing of
 * moves or time. The lab adds messages that fly, and the board adds chips that wait for a tap.
 */
import type { ComponentChildren } from 'preact';
import type { DrawingNode, Point } from '#content/figures/drawing.ts';
import { svgCanvasClass } from '#view/ui/drawing/canvas.ts';
import { Cross, Crown, NodeShape } from '#view/ui/drawing/shapes.tsx';
import { Wire } from '#view/ui/drawing/wire.tsx';
import { classNames } from '#view/ui/styles/class-names.ts';
import { getPointBetweenNodes, type StageLink, type NodePlacement } from './stage-geometry.ts';
import styles from './stage.module.css';

export interface StageNode {
  readonly place: NodePlacement;
  readonly status: 'up' | 'paused' | 'down';
  /** What is written in the node. `null` draws a person. */
  readonly label: string | null;
  readonly isInCharge: boolean;
  readonly crown: Point | null;
  readonly hue?: string | undefined;
  /** Whether the sentence below the stage is about this node. */
  readonly isSubject: boolean;
  /** Whether this is where a run went wrong, or what prevented that. */
  readonly mark?: 'broken' | 'safe' | undefined;
}

interface StageProps {
  readonly nodes: readonly StageNode[];
  readonly wires: readonly StageLink[];
  readonly cuts: readonly StageLink[];
  /** Drawn below the wires. */
  readonly background: ComponentChildren;
  /** Drawn above the nodes. */
  readonly children?: ComponentChildren;
}

/** It fills the positioned element around it. */
export function Stage({ nodes, wires, cuts, background, children }: StageProps) {
  const at = ([one, other]: StageLink, share: number): Point =>
    getPointBetweenNodes((nodes[one] as StageNode).place, (nodes[other] as StageNode).place, share);
  return (
    <svg class={classNames(svgCanvasClass, styles.stage)} aria-hidden="true">
      {background}
      <g class={styles.wires}>
        {wires.map((link) => (
          <Wire key={link.join()} from={at(link, 0)} tip={at(link, 1)} />
        ))}
      </g>
      {cuts.map((link) => (
        <g key={link.join()} class={styles.cut} data-cut>
          <Wire from={at(link, 0)} tip={at(link, 1)} state="cut" />
          <Cross at={at(link, 0.5)} />
        </g>
      ))}
      {nodes.map((node, index) => (
        <NodeOnStage key={index} {...node} />
      ))}
      {children}
    </svg>
  );
}

function NodeOnStage(node: StageNode) {
  const { place, status, label, crown, hue, isSubject, mark } = node;
  const [x, y] = place.at;
  return (
    <g class={styles.node} data-hue={hue} data-status={status} data-long={(label?.length ?? 0) > 2} data-mark={mark}>
      <NodeShape
        at={[x, y]}
        size="large"
        // A node without a label would have its cross in the middle, where the person stands.
        label={label ?? ' '}
        state={stateOf(node)}
        hasGlow={mark !== undefined || (isSubject && status === 'up')}
      />
      {label === null && (
        <path class={styles.person} d={`M${x} ${y - 9}a4 4 0 1 0 0 8 4 4 0 1 0 0-8m-7 17c1-7 13-7 14 0`} />
      )}
      {crown && <Crown at={crown} />}
    </g>
  );
}

function stateOf({ status, isInCharge }: StageNode): DrawingNode['state'] {
  if (status === 'down') return 'down';
  if (status === 'paused') return 'faint';
  return isInCharge ? 'filled' : undefined;
}
