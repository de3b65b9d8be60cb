import { useState } from 'preact/hooks';
import { formatList } from '#base/format-list.ts';
import { getNodeRole, getLeadershipStatus, getNodeSummary } from '#simulation/lab/guides/guide.ts';
import { toggleLinkMove, listNodeMoves, buildPartitionMoves, type LabMove } from '#simulation/lab/lab-moves.ts';
import { getNodeCountdown, type LabMoment } from '#simulation/lab/moment.ts';
import { formatNodeState, formatVirtualTime } from '#simulation/lab/lab-text.ts';
import { isLinkCut } from '#simulation/simulator/world.ts';
import { Button } from '#view/ui/controls/button.tsx';
import form from '../lab-fields.module.css';
import styles from '../lab-screen.module.css';
import { LightweightDialog } from './lightweight-dialog.tsx';

interface NodeDialogProps {
  readonly moment: LabMoment;
  readonly node: number;
  readonly onMove: (move: LabMove) => void;
  readonly onClose: () => void;
}

/** What a node holds, and everything that can be done to it and to its links. */
export function NodeDialog({ moment, node, onMove, onClose }: NodeDialogProps) {
  const { setUp, world } = moment;
  const { names, order } = setUp;
  const [part, setPart] = useState<'link' | 'split' | null>(null);
  const toggle = (wanted: typeof part) => () => setPart(part === wanted ? null : wanted);
  const others = order.filter((other) => other !== node);
  return (
    <LightweightDialog title={names[node] ?? ''} onClose={onClose}>
      <p class={styles.about}>{aboutOf(moment, node)}</p>
      <div class={form.buttons}>
        {listNodeMoves(setUp, world, node).map((move) => (
          <Button key={move.verb} onClick={() => onMove(move)}>
            {move.verb}
          </Button>
        ))}
      </div>
      {others.length > 1 && (
        <div class={form.buttons}>
          <Button isPressed={part === 'link'} onClick={toggle('link')}>
            Cut one link
          </Button>
          <Button isPressed={part === 'split'} onClick={toggle('split')}>
            Split the network
          </Button>
        </div>
      )}
      {part === 'link' && (
        <div class={styles.short}>
          {others.map((other) => {
            const act = isLinkCut(world, node, other) ? 'Repair' : 'Cut';
            const verb = `${act} the link to ${names[other]}`;
            return (
              <Button key={other} onClick={() => onMove({ verb, moves: [toggleLinkMove(world, node, other)] })}>
                <span class={act === 'Cut' ? 'hidden-text' : undefined}>{act} </span>
                <span class="hidden-text">the link </span>to {names[other]}
              </Button>
            );
          })}
        </div>
      )}
      {part === 'split' && <Split moment={moment} node={node} onMove={onMove} />}
    </LightweightDialog>
  );
}

function Split({ moment: { setUp, world }, node, onMove }: Omit<NodeDialogProps, 'onClose'>) {
  const { names, order } = setUp;
  const [side, setSide] = useState<readonly number[]>([node]);
  const moves = buildPartitionMoves(setUp, world, side);
  const verb = `Split ${formatList(side.map((each) => names[each] ?? ''))} from the rest`;
  const flip = (other: number) => setSide(order.filter((each) => side.includes(each) !== (each === other)));
  return (
    <>
      <fieldset class={form.sides}>
        <legend class={form.label}>Who stays with {names[node]}?</legend>
        {order.map(
          (other) =>
            other !== node && (
              <label key={other} class={form.tick}>
                <input type="checkbox" checked={side.includes(other)} onChange={() => flip(other)} />
                <span>{names[other]}</span>
              </label>
            ),
        )}
      </fieldset>
      <Button variant="go" isDisabled={moves.length === 0} onClick={() => onMove({ verb, moves })}>
        {verb}
      </Button>
    </>
  );
}

function aboutOf(moment: LabMoment, node: number): string {
  const { setUp, world } = moment;
  const { config, names } = setUp;
  const { facts = [], row } = getNodeSummary(config, world, node);
  const held = (isOnDisk: boolean): string =>
    formatNodeState({
      facts: facts.filter((fact) => (fact.isOnDisk ?? false) === isOnDisk),
      ...(row && (row.isOnDisk ?? false) === isOnDisk && { row }),
    });
  const status = world.nodes[node]?.status;
  const countdown = getNodeCountdown(moment, node);
  const followers = getLeadershipStatus(setUp, world, node)?.followers;
  return [
    ['Now', [status !== 'up' && status, getNodeRole(config, world, node)].filter(Boolean).join(', ')],
    ['On disk', held(true)],
    ['In memory', held(false)],
    [`Time left on its ${countdown?.name}`, countdown && formatVirtualTime(countdown.left, setUp.entry)],
    [
      'Match/next index',
      followers?.map(({ node: peer, match, next }) => `${names[peer]}\u00a0${match}/${next}`).join(', '),
    ],
  ]
    .flatMap(([name, value]) => (value ? [`${name}: ${value}.`] : []))
    .join('\n');
}
