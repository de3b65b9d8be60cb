/** What each step of an etcd run draws on the timeline. */
import {
  ACKNOWLEDGED,
  alert,
  failureLabels,
  findIndices,
  lostMessage,
  mark,
  message,
  NETWORK_CHANGE,
  note,
  partition,
  replicationEvents,
  when,
  type StepEvent,
  type Transition,
} from '#simulation/design/step-events.ts';
import { zoneLossEvents, zoneName } from '#simulation/design/zones.ts';
import type { Fault, Move } from './moves.ts';
import type { Config } from './settings.ts';
import { pickCommitQuorum, hasWrite, memberName, type Member, type State } from './state.ts';

type Step = Transition<State, Move>;

const memberIn = ({ members }: State, node: number): Member => members[node] as Member;

const isRunning = ({ status }: Member): boolean => status === 'up' || status === 'cut' || status === 'paused';

/** The members that passed the test before the step, and no longer do. */
const noLonger = ({ before, after }: Step, test: (member: Member) => boolean): readonly number[] =>
  findIndices(before.members, (member, node) => test(member) && !test(memberIn(after, node)));

export const buildEtcdEvents = (config: Config, step: Step): readonly StepEvent[] => [
  ...moveEvents(config, step),
  mark('harm', noLonger(step, hasWrite), 'loses the write'),
];

function moveEvents(config: Config, step: Step): readonly StepEvent[] {
  const { kind, node } = step.move;
  const client = config.zones.length;
  const acknowledgement = message(node, client, ACKNOWLEDGED);
  switch (kind) {
    case 'put':
      return [...commitEvents(config, step, 'put x = 2'), acknowledgement];
    case 'commit':
      return commitEvents(config, step, 'add 1');
    case 'answer':
      return [acknowledgement];
    case 'repeat':
      return [mark('action', client, 'times out'), ...commitEvents(config, step, 'add 1 again'), acknowledgement];
    case 'read':
      return [message(client, node, 'get x'), message(node, client, 'x = 1'), mark('harm', client, 'stale read')];
    case 'elect':
      return electionEvents(step);
    case 'return':
      return returnEvents(step);
    case 'abandon':
      return [note('the operator abandons the cluster'), mark('stop', noLonger(step, isRunning), 'off')];
    case 'restore':
    case 'force':
      return rebuildEvents(step);
    default:
      return faultEvents(config, kind, node);
  }
}

function commitEvents(config: Config, { before, move: { node }, after }: Step, request: string): readonly StepEvent[] {
  const value = after.isDoneTwice ? 'x = 3' : 'x = 2';
  return [
    message(config.zones.length, node, request),
    ...replicationEvents(
      node,
      pickCommitQuorum(config, before, node).slice(1),
      value,
      `${value} ${config.hasFsync ? 'on disk' : 'not flushed'}`,
    ),
    mark(after.isDoneTwice ? 'harm' : 'fact', node, `commits ${value}`),
  ];
}

function leaderEvents({ before, move: { node }, after }: Step): readonly StepEvent[] {
  const isLacking = after.client === 'confirmed' && !hasWrite(memberIn(before, node));
  return [mark('crown', node, 'new leader'), ...when(isLacking, mark('harm', node, 'lacks the write'))];
}

function electionEvents(step: Step): readonly StepEvent[] {
  const caughtUp = noLonger(step, (member) => !hasWrite(member));
  return [...leaderEvents(step), message(step.move.node, caughtUp, 'x = 2'), mark('fact', caughtUp, 'applies x = 2')];
}

function returnEvents({ before, move: { node }, after }: Step): readonly StepEvent[] {
  const { status } = memberIn(before, node);
  if (status === 'cut') return [after.members.length > 1 ? NETWORK_CHANGE : mark('action', node, 'is reachable again')];
  return [
    mark('recovery', node, status === 'paused' ? 'continues' : 'restarts'),
    ...when(status === 'wiped', mark('fact', node, 'empty log')),
    ...when(memberIn(after, node).isLeader, mark('crown', node, 'acts as leader')),
  ];
}

const rebuildEvents = (step: Step): readonly StepEvent[] => [
  note(step.move.kind === 'force' ? '--force-new-cluster' : 'new cluster from the last snapshot'),
  mark('stop', noLonger(step, isRunning), 'off'),
  NETWORK_CHANGE,
  mark(
    'recovery',
    noLonger(step, ({ status }) => status !== 'up' && status !== 'cut'),
    'up',
  ),
  ...leaderEvents(step),
];

function faultEvents({ zones }: Config, fault: Fault, node: number): readonly StepEvent[] {
  switch (fault) {
    case 'lostZone':
      return zoneLossEvents(zones, node);
    case 'blackout':
      return [
        alert(`${zoneName(node)} loses power`),
        mark(
          'stop',
          findIndices(zones, (zone) => zone === node),
          'down',
        ),
      ];
    case 'pause':
      return [mark('pause', node, 'pauses')];
    case 'cut':
      return [partition(memberName(node))];
    case 'lostMessage':
      return [lostMessage(node, zones.length, 'response')];
    default:
      return [mark('stop', node, failureLabels[fault])];
  }
}
