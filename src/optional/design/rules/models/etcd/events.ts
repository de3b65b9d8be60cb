/** Builds the timeline events for each step of an etcd run. */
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
} from '#optional/design/rules/step-events.ts';
import { zoneLossEvents, zoneName } from '#optional/design/rules/zones.ts';
import type { Fault, Move } from './moves.ts';
import type { Config } from './settings.ts';
import { pickCommitQuorum, hasWrite, memberName, type Member, type State } from './state.ts';

type Step = Transition<State, Move>;

const getMember = ({ members }: State, node: number): Member => members[node] as Member;

const isRunning = ({ status }: Member): boolean => status === 'up' || status === 'cut' || status === 'paused';

/** Returns the members that matched the predicate before the step, but don't after it. */
const findNoLongerMatching = ({ before, after }: Step, predicate: (member: Member) => boolean): readonly number[] =>
  findIndices(before.members, (member, node) => predicate(member) && !predicate(getMember(after, node)));

export const buildEtcdEvents = (config: Config, step: Step): readonly StepEvent[] => [
  ...buildMoveEvents(config, step),
  mark('harm', findNoLongerMatching(step, hasWrite), 'loses the write'),
];

function buildMoveEvents(config: Config, step: Step): readonly StepEvent[] {
  const { kind, node } = step.move;
  // The client comes after the members on the board.
  const client = config.zones.length;
  const acknowledgement = message(node, client, ACKNOWLEDGED);
  switch (kind) {
    case 'put':
      return [...buildCommitEvents(config, step, 'put x = 2'), acknowledgement];
    case 'commit':
      return buildCommitEvents(config, step, 'add 1');
    case 'answer':
      return [acknowledgement];
    case 'repeat':
      return [mark('action', client, 'times out'), ...buildCommitEvents(config, step, 'add 1 again'), acknowledgement];
    case 'read':
      return [message(client, node, 'get x'), message(node, client, 'x = 1'), mark('harm', client, 'stale read')];
    case 'elect':
      return buildElectionEvents(step);
    case 'return':
      return buildReturnEvents(step);
    case 'abandon':
      return [note('the operator abandons the cluster'), mark('stop', findNoLongerMatching(step, isRunning), 'off')];
    case 'restore':
    case 'force':
      return buildRebuildEvents(step);
    default:
      return buildFaultEvents(config, kind, node);
  }
}

function buildCommitEvents(
  config: Config,
  { before, move: { node }, after }: Step,
  request: string,
): readonly StepEvent[] {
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

function buildNewLeaderEvents({ before, move: { node }, after }: Step): readonly StepEvent[] {
  const isMissingWrite = after.client === 'confirmed' && !hasWrite(getMember(before, node));
  return [mark('crown', node, 'new leader'), ...when(isMissingWrite, mark('harm', node, 'lacks the write'))];
}

function buildElectionEvents(step: Step): readonly StepEvent[] {
  // These members lacked the write before the election, and have it now.
  const caughtUpMembers = findNoLongerMatching(step, (member) => !hasWrite(member));
  return [
    ...buildNewLeaderEvents(step),
    message(step.move.node, caughtUpMembers, 'x = 2'),
    mark('fact', caughtUpMembers, 'applies x = 2'),
  ];
}

function buildReturnEvents({ before, move: { node }, after }: Step): readonly StepEvent[] {
  const { status } = getMember(before, node);
  if (status === 'cut') return [after.members.length > 1 ? NETWORK_CHANGE : mark('action', node, 'is reachable again')];
  return [
    mark('recovery', node, status === 'paused' ? 'continues' : 'restarts'),
    ...when(status === 'wiped', mark('fact', node, 'empty log')),
    ...when(getMember(after, node).isLeader, mark('crown', node, 'acts as leader')),
  ];
}

const buildRebuildEvents = (step: Step): readonly StepEvent[] => [
  note(step.move.kind === 'force' ? '--force-new-cluster' : 'new cluster from the last snapshot'),
  mark('stop', findNoLongerMatching(step, isRunning), 'off'),
  NETWORK_CHANGE,
  mark(
    'recovery',
    // These members were down, paused or lost before the rebuild, and are up now.
    findNoLongerMatching(step, ({ status }) => status !== 'up' && status !== 'cut'),
    'up',
  ),
  ...buildNewLeaderEvents(step),
];

function buildFaultEvents({ zones }: Config, fault: Fault, node: number): readonly StepEvent[] {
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
