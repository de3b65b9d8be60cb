import type { MessageDisplayKind } from '#simulation/lab/guides/guide.ts';
import { listPacketMoves, type LabMove } from '#simulation/lab/lab-moves.ts';
import { listInFlightMessages, type LabMoment } from '#simulation/lab/moment.ts';
import { describePacket } from '#simulation/simulator/sentence.ts';
import { Button } from '#view/ui/controls/button.tsx';
import styles from '../lab-screen.module.css';
import { MessageShape } from './message-shape.tsx';
import { LightweightDialog } from './lightweight-dialog.tsx';
import css from './lab-stage.module.css';

interface MessagesDialogProps {
  readonly moment: LabMoment;
  /** The key of the message that was tapped. It comes first. */
  readonly selectedKey: string | null;
  readonly onMove: (move: LabMove) => void;
  readonly onClose: () => void;
}

const legend: readonly (readonly [MessageDisplayKind, string])[] = [
  ['question', 'request'],
  ['data', 'data'],
  ['answer', 'response'],
  ['refusal', 'rejection'],
  ['routine', 'routine'],
];

/** Every message that is on its way, with what can be done to it, and what the shapes mean. */
export function MessagesDialog({ moment, selectedKey, onMove, onClose }: MessagesDialogProps) {
  const { setUp, world } = moment;
  const flights = listInFlightMessages(moment).toSorted(
    (one, other) => Number(other.packet.key === selectedKey) - Number(one.packet.key === selectedKey),
  );
  return (
    <LightweightDialog title="Messages in flight" onClose={onClose}>
      {flights.length === 0 && <p>There are no messages in flight right now.</p>}
      <div class={css.legend} aria-hidden="true">
        {legend.map(([kind, name]) => (
          <span key={kind} class={css.named}>
            <Sign kind={kind} /> {name}
          </span>
        ))}
      </div>
      {flights.map(({ packet, kind }) => {
        const words = `${describePacket(setUp.config, packet)}, to ${setUp.names[packet.to]}`;
        return (
          <div key={packet.key} class={styles.stack} role="group" aria-label={words}>
            <p class={css.named}>
              <Sign kind={kind} /> {words}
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

const Sign = ({ kind }: { readonly kind: MessageDisplayKind }) => (
  <svg viewBox="-10 -10 20 20" aria-hidden="true">
    <MessageShape kind={kind} />
  </svg>
);
