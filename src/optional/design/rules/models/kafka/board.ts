/** Builds the board for the Kafka model, which shows each node's role and data. */
import type { BoardNode, BoardState } from '#simulation/simulator/board.ts';
import { zoneName } from '#optional/design/rules/zones.ts';
import { countControllers, countControllersDown } from './controllers.ts';
import type { KafkaSearchFocus } from './moves.ts';
import type { Config } from './settings.ts';
import { findBrokers, type Broker, type State } from './state.ts';
import { brokerName } from './describe-run.ts';

const producerRoles = { idle: null, waiting: 'waiting', unsure: 'no response', confirmed: 'got an ack' } as const;

export function buildKafkaBoard(config: Config, focus: KafkaSearchFocus, clientName: string, state: State): BoardState {
  const nodes = state.brokers.map((broker, brokerId): BoardNode => {
    const { copies, isDown, isCut } = broker;
    const cells = Array.from({ length: copies }, () => ({ text: 'record' }));
    const role = brokerId === state.leader ? 'leader' : formatIsrStatus(config, broker);
    return {
      name: brokerName(brokerId),
      zone: zoneName(config.zones[brokerId] ?? 0),
      status: isDown ? 'down' : 'up',
      role: isDown ? null : role,
      troubles: listProblems(isDown, isCut),
      // If a crashed broker still has the record, its operating system flushes it to disk.
      summary: {
        isInCharge: !isDown && brokerId === state.leader,
        row: { name: 'log', cells, isOnDisk: config.flushesEveryRecord || isDown },
      },
    };
  });
  if (focus === 'outage') {
    const count = countControllers(config.controllers);
    const role = `${count - countControllersDown(config.controllers, state)} of ${count} up`;
    nodes.push({ name: 'Controllers', status: 'up', role, troubles: [], summary: {} });
  }
  const assumesSuccess = config.acks === '0' && state.producer === 'confirmed';
  nodes.push(buildClientNode(clientName, assumesSuccess ? 'assumes success' : producerRoles[state.producer]));
  if (focus === 'read') nodes.push(buildClientNode('Consumer', state.missedAt === null ? null : 'got no record'));
  const cutOffBrokers = findBrokers(state, ({ isCut }) => isCut);
  const connectedBrokers = findBrokers(state, ({ isCut }) => !isCut);
  return {
    nodes,
    cuts: cutOffBrokers.flatMap((cutOffBroker) =>
      connectedBrokers.map((connectedBroker) => [cutOffBroker, connectedBroker] as const),
    ),
    messages: [],
  };
}

/**
 * Returns the board index of the writing client. It follows the brokers and, in an outage search, the controllers'
 * node. In a stale-read search, the consumer comes next.
 */
export const getClientNodeIndex = ({ zones }: Config, focus: KafkaSearchFocus): number =>
  zones.length + Number(focus === 'outage');

export const formatIsrStatus = ({ hasEligibleLeaderReplicas }: Config, { standing }: Broker): string =>
  ({ inSync: 'in sync', eligible: hasEligibleLeaderReplicas ? 'eligible' : 'last in sync', out: 'out of sync' })[
    standing
  ];

const buildClientNode = (name: string, role: string | null): BoardNode => ({
  name,
  isClient: true,
  status: 'up',
  role,
  troubles: [],
  summary: {},
});

function listProblems(isDown: boolean, isCut: boolean): BoardNode['troubles'] {
  if (isDown) return [{ text: 'down', brief: 'down' }];
  return isCut ? [{ text: 'cut off', brief: 'cut off' }] : [];
}
