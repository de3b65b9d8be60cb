/** The lab's stage: the cluster drawn as a ring of nodes, with a button over each node. */
import { useRef } from 'preact/hooks';
import { Stage } from '#view/figures/board/stage.tsx';
import { useStageSize } from '#view/figures/board/use-stage-size.ts';
import type { LabMoment } from '#optional/lab/rules/moment.ts';
import { formatLabMoment } from '#optional/lab/rules/lab-text.ts';
import { svgCanvasClass } from '#view/ui/drawing/canvas.ts';
import { classNames } from '#view/ui/styles/class-names.ts';
import type { LabModel } from '../lab-model.ts';
import styles from './lab-stage.module.css';
import { AnimationLayer } from './animation-layer.tsx';
import { computeNodeAppearances, type LabNodeAppearance } from './node-appearance.ts';
import { Islands, selectVisibleWires } from './wires.tsx';

interface LabStageProps {
  readonly model: LabModel;
  readonly moment: LabMoment;
  readonly onNodeTap: (node: number) => void;
  /** Called with the key of the message that was tapped, or with `null` for the Messages button. */
  readonly onOpenMessages: (key: string | null) => void;
}

export function LabStage({ model, moment, onNodeTap, onOpenMessages }: LabStageProps) {
  const stageRef = useRef<HTMLDivElement>(null);
  const stageSize = useStageSize(stageRef);
  const { setUp, world } = moment;
  const appearances = computeNodeAppearances(moment, stageSize);
  const { time, move } = formatLabMoment(moment);
  return (
    <div
      class={styles.stage}
      style={{ '--height': `${stageSize.height}px` }}
      ref={stageRef}
      role="group"
      aria-label="The cluster"
      data-nodes={appearances.length}
    >
      <Stage
        nodes={appearances}
        {...selectVisibleWires(moment)}
        background={<Islands moment={moment} appearances={appearances} stageSize={stageSize} />}
      >
        {appearances.map((appearance) => (
          <NodeCaption key={appearance.node} {...appearance} />
        ))}
      </Stage>
      <svg class={classNames(svgCanvasClass, styles.moving)} aria-hidden="true">
        <AnimationLayer model={model} appearances={appearances} stageSize={stageSize} onMessageTap={onOpenMessages} />
      </svg>
      {setUp.order.map((node) => {
        const { place, accessibleLabel } = appearances[node] as LabNodeAppearance;
        return (
          <button
            key={node}
            type="button"
            class={styles.target}
            style={{ left: `${place.at[0]}px`, top: `${place.at[1]}px`, width: `${48 + 2 * place.pillHalfLength}px` }}
            data-node={setUp.names[node]}
            onClick={() => onNodeTap(node)}
          >
            <span class="hidden-text">{accessibleLabel}</span>
          </button>
        );
      })}
      <span class={styles.time} data-moment>
        {time ?? move}
        {time && <span class="hidden-text"> · {move}</span>}
      </span>
      <button type="button" class={styles.messages} onClick={() => onOpenMessages(null)}>
        {model.isPlaying.value ? 'Messages' : `Messages (${world.network.length})`}
      </button>
    </div>
  );
}

const NodeCaption = ({ caption, hue, status }: LabNodeAppearance) =>
  caption && (
    <text class={styles.caption} x={caption.box[0][0]} y={caption.box[0][1]} data-hue={hue} data-status={status}>
      {caption.text}
    </text>
  );
