/** The parts of the stage that are redrawn every frame: the nodes' timer rings, and the messages on their wires. */
import { getNodeCountdown } from '#optional/lab/rules/moment.ts';
import { Cross } from '#view/ui/drawing/shapes.tsx';
import type { LabModel } from '../lab-model.ts';
import { useAnimatedMoment } from '../use-frames.ts';
import { layOutStageMessages, estimateMessagePillSize, type DrawnMessage } from './drawn-messages.ts';
import { MessageShape } from './message-shape.tsx';
import type { LabNodeAppearance } from './node-appearance.ts';
import {
  getPointBetweenNodes,
  getAngleDegrees,
  nodeOutlinePath,
  NODE_OUTER_RADIUS,
  wirePath,
  type StageSize,
} from '#view/figures/board/stage-geometry.ts';
import styles from './lab-stage.module.css';

interface AnimationLayerProps {
  readonly model: LabModel;
  /** Each node's appearance, indexed by node ID. */
  readonly appearances: readonly LabNodeAppearance[];
  readonly stageSize: StageSize;
  /** Called with the key of the message that was tapped. */
  readonly onMessageTap: (key: string) => void;
}

export function AnimationLayer({ model, appearances, stageSize, onMessageTap }: AnimationLayerProps) {
  const moment = useAnimatedMoment(model);
  // A different cluster may have been loaded since the nodes' appearances were computed.
  if (moment?.world.nodes.length !== appearances.length) return null;
  // While paused, show the last delivery even if it wasn't narrated, unless a search for the next event found nothing.
  const messages = layOutStageMessages(moment, appearances, stageSize, !model.isPlaying.value && !model.isQuiet.value);
  // Labelled messages are drawn last, so that other messages can't cover their labels.
  const messagesInDrawOrder = messages.toReversed().sort((a, b) => Number(a.label !== null) - Number(b.label !== null));
  return (
    <>
      {appearances.map(({ node, place, hue }) => {
        const fractionLeft = getNodeCountdown(moment, node)?.fractionLeft ?? 0;
        return (
          fractionLeft > 0 && (
            <path
              key={node}
              class={styles.timer}
              data-hue={hue}
              d={nodeOutlinePath(place, NODE_OUTER_RADIUS - 1)}
              pathLength={1}
              stroke-dasharray={`${fractionLeft.toFixed(3)} 2`}
            />
          )
        );
      })}
      {messages.map(
        ({ key, kind, from, to, state }) =>
          (kind !== 'routine' || state === 'cause') && <Wire key={`wire ${key}`} from={from} to={to} state={state} />,
      )}
      {messagesInDrawOrder.map(({ key, kind, at, label, state }) => {
        const [width] = estimateMessagePillSize(label ?? '');
        return (
          <g
            key={key}
            class={styles.message}
            data-message={kind}
            data-state={state}
            transform={`translate(${at.join(' ')})`}
            onClick={state === 'cause' || state === 'lost' ? undefined : () => onMessageTap(key)}
          >
            {label === null ? (
              <circle class={styles.touch} r={16} />
            ) : (
              <rect class={styles.pill} x={-width / 2} y={-10} width={width} height={20} rx={10} />
            )}
            <g transform={label === null ? 'scale(0.9)' : `translate(${12 - width / 2} 0) scale(0.75)`}>
              {state === 'lost' ? <Cross at={[0, 0]} /> : <MessageShape kind={kind} />}
            </g>
            {label !== null && <text x={7}>{label}</text>}
          </g>
        );
      })}
    </>
  );
}

/** The wire that a message is travelling on, with an arrowhead. A lost message's wire stops halfway instead. */
function Wire({ from, to, state }: Pick<DrawnMessage, 'from' | 'to' | 'state'>) {
  if (state === 'lost') {
    return (
      <path
        class={styles.carrying}
        data-state={state}
        d={`M${getPointBetweenNodes(from, to, 0).join(' ')}L${getPointBetweenNodes(from, to, 0.5).join(' ')}`}
      />
    );
  }
  const degrees = getAngleDegrees(from.at, to.at);
  return (
    <g class={styles.carrying} data-state={state}>
      <path d={wirePath(from, to)} />
      <path
        d="M-6-4L0 0l-6 4"
        transform={`translate(${getPointBetweenNodes(from, to, 1, [4, 4]).join(' ')}) rotate(${degrees})`}
      />
    </g>
  );
}
