/** What the nodes of the Kafka model hold. */
import type { BoardNode, BoardState } from '#simulation/simulator/board.ts';
import { zoneName } from '#simulation/design/zones.ts';
import { controllerCount, countControllersDown } from './controllers.ts';
import type { KafkaSearchFocus } from './moves.ts';
import type { Config } from './settings.ts';
import { findBrokers, type Broker, type State } from './state.ts';
import { brokerName } from './describe-run.ts';

const producerRoles = { idle: null, waiting: 'waiting', unsure: 'no response', confirmed: 'got an ack' } as const;

export function buildKafkaBoard(config: Config, focus: KafkaSearchFocus, client: string, state: State): BoardState {
  const nodes = state.brokers.map((broker, at): BoardNode => {
    const { copies, isDown, isCut } = broker;
    const cells = Array.from({ length: copies }, () => ({ text: 'record' }));
    const role = at === state.leader ? 'leader' : formatIsrStatus(config, broker);
    return {
      name: brokerName(at),
      zone: zoneName(config.zones[at] ?? 0),
      status: isDown ? 'down' : 'up',
      role: isDown ? null : role,
      troubles: troublesOf(isDown, isCut),
      // What a crashed broker has kept is written out by its operating system.
      summary: {
        isInCharge: !isDown && at === state.leader,
        row: { name: 'log', cells, isOnDisk: config.flushes || isDown },
      },
    };
  });
  if (focus === 'outage') {
    const count = controllerCount(config.controllers);
    const role = `${count - countControllersDown(config.controllers, state)} of ${count} up`;
    nodes.push({ name: 'Controllers', status: 'up', role, troubles: [], summary: {} });
  }
  const isAssumed = config.acks === '0' && state.producer === 'confirmed';
  nodes.push(clientNode(client, isAssumed ? 'assumes success' : producerRoles[state.producer]));
  if (focus === 'read') nodes.push(clientNode('Consumer', state.missedAt === null ? null : 'got no record'));
  const cutOff = findBrokers(state, ({ isCut }) => isCut);
  const rest = findBrokers(state, ({ isCut }) => !isCut);
  return {
    nodes,
    cuts: cutOff.flatMap((one) => rest.map((other) => [one, other] as const)),
    messages: [],
  };
}

/** The node of the client that writes. The consumer of a stale read comes after it. */
export const getClientNodeIndex = ({ zones }: Config, focus: KafkaSearchFocus): number =>
  zones.length + Number(focus === 'outage');

export const formatIsrStatus = ({ tracksEligible }: Config, { standing }: Broker): string =>
  ({ inSync: 'in sync', eligible: tracksEligible ? 'eligible' : 'last in sync', out: 'out of sync' })[standing];

const clientNode = (title: string, role: string | null): BoardNode => ({
  name: title,
  isClient: true,
  status: 'up',
  role,
  troubles: [],
  summary: {},
});

function troublesOf(isDown: boolean, isCut: boolean): BoardNode['troubles'] {
  if (isDown) return [{ text: 'down', brief: 'down' }];
  return isCut ? [{ text: 'cut off', brief: 'cut off' }] : [];
}
