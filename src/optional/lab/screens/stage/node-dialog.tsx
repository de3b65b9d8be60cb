import { useState } from 'preact/hooks';
import { formatList } from '#base/format-list.ts';
import { getNodeRole, getLeadershipStatus, getNodeSummary } from '#optional/lab/rules/guides/guide.ts';
import { toggleLinkMove, listNodeMoves, buildPartitionMoves, type LabMove } from '#optional/lab/rules/lab-moves.ts';
import { getNodeCountdown, type LabMoment } from '#optional/lab/rules/moment.ts';
import { formatNodeState, formatVirtualTime } from '#optional/lab/rules/lab-text.ts';
import { isLinkCut } from '#simulation/simulator/world.ts';
import { Button } from '#view/ui/controls/button.tsx';
import formStyles from '../lab-fields.module.css';
import styles from '../lab-screen.module.css';
import { LightweightDialog } from './lightweight-dialog.tsx';

interface NodeDialogProps {
  readonly moment: LabMoment;
  readonly node: number;
  readonly onMove: (move: LabMove) => void;
  readonly onClose: () => void;
}

/** Shows a node's state, and every move available for the node and its links. */
export function NodeDialog({ moment, node, onMove, onClose }: NodeDialogProps) {
  const { setUp, world } = moment;
  const { names, order } = setUp;
  const [openSection, setOpenSection] = useState<'link' | 'split' | null>(null);
  const toggleSection = (section: typeof openSection) => () => setOpenSection(openSection === section ? null : section);
  const peers = order.filter((peer) => peer !== node);
  return (
    <LightweightDialog title={names[node] ?? ''} onClose={onClose}>
      <p class={styles.about}>{describeNode(moment, node)}</p>
      <div class={formStyles.buttons}>
        {listNodeMoves(setUp, world, node).map((move) => (
          <Button key={move.verb} onClick={() => onMove(move)}>
            {move.verb}
          </Button>
        ))}
      </div>
      {peers.length > 1 && (
        <div class={formStyles.buttons}>
          <Button isPressed={openSection === 'link'} onClick={toggleSection('link')}>
            Cut one link
          </Button>
          <Button isPressed={openSection === 'split'} onClick={toggleSection('split')}>
            Split the network
          </Button>
        </div>
      )}
      {openSection === 'link' && (
        <div class={styles.short}>
          {peers.map((peer) => {
            const action = isLinkCut(world, node, peer) ? 'Repair' : 'Cut';
            const verb = `${action} the link to ${names[peer]}`;
            return (
              <Button key={peer} onClick={() => onMove({ verb, moves: [toggleLinkMove(world, node, peer)] })}>
                <span class={action === 'Cut' ? 'hidden-text' : undefined}>{action} </span>
                <span class="hidden-text">the link </span>to {names[peer]}
              </Button>
            );
          })}
        </div>
      )}
      {openSection === 'split' && <SplitNetworkForm moment={moment} node={node} onMove={onMove} />}
    </LightweightDialog>
  );
}

/** Lets the learner partition the network by choosing which nodes stay on the same side as `node`. */
function SplitNetworkForm({ moment: { setUp, world }, node, onMove }: Omit<NodeDialogProps, 'onClose'>) {
  const { names, order } = setUp;
  const [nodesOnSide, setNodesOnSide] = useState<readonly number[]>([node]);
  const moves = buildPartitionMoves(setUp, world, nodesOnSide);
  const verb = `Split ${formatList(nodesOnSide.map((member) => names[member] ?? ''))} from the rest`;
  /** Adds or removes the peer, keeping the nodes in display order. */
  const togglePeer = (peer: number) =>
    setNodesOnSide(order.filter((candidate) => nodesOnSide.includes(candidate) !== (candidate === peer)));
  return (
    <>
      <fieldset class={formStyles.sides}>
        <legend class={formStyles.label}>Who stays with {names[node]}?</legend>
        {order.map(
          (peer) =>
            peer !== node && (
              <label key={peer} class={formStyles.tick}>
                <input type="checkbox" checked={nodesOnSide.includes(peer)} onChange={() => togglePeer(peer)} />
                <span>{names[peer]}</span>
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

/** Describes a node's role, state, timer and followers, with one line for each item that has a value. */
function describeNode(moment: LabMoment, node: number): string {
  const { setUp, world } = moment;
  const { config, names } = setUp;
  const { facts = [], row: stateRow } = getNodeSummary(config, world, node);
  const formatStoredState = (isOnDisk: boolean): string =>
    formatNodeState({
      facts: facts.filter((fact) => (fact.isOnDisk ?? false) === isOnDisk),
      ...(stateRow && (stateRow.isOnDisk ?? false) === isOnDisk && { row: stateRow }),
    });
  const status = world.nodes[node]?.status;
  const countdown = getNodeCountdown(moment, node);
  const followers = getLeadershipStatus(setUp, world, node)?.followers;
  return [
    ['Now', [status !== 'up' && status, getNodeRole(config, world, node)].filter(Boolean).join(', ')],
    ['On disk', formatStoredState(true)],
    ['In memory', formatStoredState(false)],
    [`Time left on its ${countdown?.name}`, countdown && formatVirtualTime(countdown.left, setUp.entry)],
    [
      'Match/next index',
      followers?.map(({ node: peer, match, next }) => `${names[peer]}\u00a0${match}/${next}`).join(', '),
    ],
  ]
    .flatMap(([name, value]) => (value ? [`${name}: ${value}.`] : []))
    .join('\n');
}
