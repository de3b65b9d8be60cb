import type { MessageDisplayKind } from '#optional/lab/rules/guides/guide.ts';
import { listPacketMoves, type LabMove } from '#optional/lab/rules/lab-moves.ts';
import { listInFlightMessages, type LabMoment } from '#optional/lab/rules/moment.ts';
import { describePacket } from '#simulation/simulator/sentence.ts';
import { Button } from '#view/ui/controls/button.tsx';
import styles from '../lab-screen.module.css';
import { MessageShape } from './message-shape.tsx';
import { LightweightDialog } from './lightweight-dialog.tsx';
import stageStyles from './lab-stage.module.css';

interface MessagesDialogProps {
  readonly moment: LabMoment;
  /** The key of the message that was tapped, which is listed first. */
  readonly selectedKey: string | null;
  readonly onMove: (move: LabMove) => void;
  readonly onClose: () => void;
}

const LEGEND: readonly (readonly [MessageDisplayKind, string])[] = [
  ['question', 'request'],
  ['data', 'data'],
  ['answer', 'response'],
  ['refusal', 'rejection'],
  ['routine', 'routine'],
];

/** Lists every message in flight with the moves available for it, below a legend of the shapes. */
export function MessagesDialog({ moment, selectedKey, onMove, onClose }: MessagesDialogProps) {
  const { setUp, world } = moment;
  const messages = listInFlightMessages(moment).toSorted(
    (a, b) => Number(b.packet.key === selectedKey) - Number(a.packet.key === selectedKey),
  );
  return (
    <LightweightDialog title="Messages in flight" onClose={onClose}>
      {messages.length === 0 && <p>There are no messages in flight right now.</p>}
      <div class={stageStyles.legend} aria-hidden="true">
        {LEGEND.map(([kind, name]) => (
          <span key={kind} class={stageStyles.named}>
            <MessageIcon kind={kind} /> {name}
          </span>
        ))}
      </div>
      {messages.map(({ packet, kind }) => {
        const description = `${describePacket(setUp.config, packet)}, to ${setUp.names[packet.to]}`;
        return (
          <div key={packet.key} class={styles.stack} role="group" aria-label={description}>
            <p class={stageStyles.named}>
              <MessageIcon kind={kind} /> {description}
            </p>
            <div class={styles.short}>
              {listPacketMoves(setUp, world, packet).map((move) => (
                <Button key={move.verb} onClick={() => onMove(move)}>
                  {move.verb}
                </Button>
              ))}
            </div>
          </div>
        );
      })}
    </LightweightDialog>
  );
}

const MessageIcon = ({ kind }: { readonly kind: MessageDisplayKind }) => (
  <svg viewBox="-10 -10 20 20" aria-hidden="true">
    <MessageShape kind={kind} />
  </svg>
);
