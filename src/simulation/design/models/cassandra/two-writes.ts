/** What happens when a Cassandra row is written twice: by two clients with clocks of their own, or by a retry. */
import type { HarmSearch } from '#simulation/design/model.ts';
import {
  ACKNOWLEDGED,
  briefOutageEvents,
  failureLabels,
  lostMessage,
  mark,
  message,
  type StepEvent,
} from '#simulation/design/step-events.ts';
import { buildClusterBoard } from './board.ts';
import { broadcastEvents } from './events.ts';
import type { Cluster } from './settings.ts';

interface Overwrite {
  /** By how many seconds the second client's clock is behind. */
  readonly skew: number;
  readonly confirmed: number;
  readonly row: { readonly value: number; readonly timestamp: number };
}

const START = 10;
const SKEW = 5;

function secondClientRole(confirmed: number, skew: number): string | null {
  if (confirmed > 1) return 'wrote 2';
  return skew > 0 ? 'clock behind' : null;
}

/**
 * Both writes reach every replica, so that the timestamps alone decide. The two are one second apart. With `isMixed`, the
 * first one is stamped by a clock, like the rows that a table had before its writers began to use versions.
 */
export function createOverwriteSearch(
  cluster: Cluster,
  statement: string,
  isMixed: boolean,
): HarmSearch<Overwrite, 'write' | 'skew'> {
  const timestampOf = ({ skew, confirmed, row }: Overwrite): number => {
    if (statement === 'version') return isMixed && confirmed === 0 ? START : confirmed + 1;
    const clock = START + confirmed - (confirmed > 0 ? skew : 0);
    // Replicas refuse a ballot below one that they have promised, so Paxos tries again with a higher one.
    return statement === 'conditional' ? Math.max(clock, row.timestamp + 1) : clock;
  };
  return {
    system: {
      init: () => ({ skew: 0, confirmed: 0, row: { value: 0, timestamp: 0 } }),
      moves: ({ skew, confirmed }) => {
        if (confirmed === 2) return [];
        return skew === 0 ? ['skew', 'write'] : ['write'];
      },
      apply: (state, move) => {
        if (move === 'skew') return { ...state, skew: SKEW };
        const written = { value: state.confirmed + 1, timestamp: timestampOf(state) };
        return {
          ...state,
          confirmed: written.value,
          row: written.timestamp > state.row.timestamp ? written : state.row,
        };
      },
      key: (state) => JSON.stringify(state),
      faultOf: (move) => (move === 'skew' ? 'skewedClock' : null),
      isRepair: () => false,
      hasSucceeded: ({ confirmed }) => confirmed === 2,
      sentence: (move, state) => {
        if (move === 'skew') return `Client 2’s clock falls ${SKEW} seconds behind`;
        if (isMixed) {
          return state.confirmed === 0
            ? `Client 1 writes x = 1 with the default timestamp (here ${START}), which comes from a clock`
            : 'Client 2 writes x = 2 with the version number 2 as its timestamp, and the write is acknowledged';
        }
        const writer = state.confirmed === 0 ? 'Client 1 writes x = 1' : 'A second later, Client 2 writes x = 2';
        return `${writer} with timestamp ${timestampOf(state)}, and the write is acknowledged`;
      },
      events: ({ before, move, after: { confirmed, row } }) => {
        if (move === 'skew') return [mark('trouble', cluster.nodes.length + 1, `clock ${SKEW} s behind`)];
        const client = cluster.nodes.length + before.confirmed;
        const isApplied = row.value === confirmed;
        return [
          ...broadcastEvents(cluster, client, `x = ${confirmed}, stamp ${timestampOf(before)}`),
          mark(isApplied ? 'fact' : 'harm', cluster.replicas, `${isApplied ? 'stores' : 'keeps'} x = ${row.value}`),
          message(0, client, ACKNOWLEDGED),
        ];
      },
      board: ({ skew, confirmed, row }) =>
        buildClusterBoard(cluster, {
          summary: (at) => ({
            facts: cluster.replicas.includes(at)
              ? [
                  { name: 'x =', value: `${row.value}` },
                  { name: 'stamp', value: `${row.timestamp}` },
                ]
              : [],
          }),
          clients: [
            ['Client 1', confirmed > 0 ? 'wrote 1' : null],
            ['Client 2', secondClientRole(confirmed, skew)],
          ],
        }),
    },
    isHarmed: ({ confirmed, row }) => row.value !== confirmed,
    outcome: () =>
      `Both writes were acknowledged, but every replica keeps x = 1, because the higher timestamp wins. ${
        isMixed
          ? 'A clock timestamp counts microseconds since 1970, so a version number never catches up with it.'
          : 'No consistency level changes that.'
      }`,
  };
}

interface Increment {
  readonly count: number;
  readonly client: 'idle' | 'waiting' | 'timedOut' | 'confirmed';
}

type IncrementMove = 'send' | 'confirm' | 'lostMessage' | 'crash' | 'powerLoss' | 'pause' | 'cut';

const timeouts = {
  lostMessage: 'A’s response is lost',
  crash: 'A crashes before responding, and restarts',
  powerLoss: 'A loses power before responding, and restarts',
  pause: 'A pauses for longer than the client’s timeout',
  cut: 'A brief network partition delays the response',
} as const;

export function createIncrementSearch(cluster: Cluster, retries: boolean): HarmSearch<Increment, IncrementMove> {
  const faults = Object.keys(timeouts) as (keyof typeof timeouts)[];
  return {
    system: {
      init: () => ({ count: 0, client: 'idle' }),
      moves: (state) => {
        if (state.client === 'waiting') return ['confirm', ...faults];
        return state.client === 'idle' || (state.client === 'timedOut' && retries) ? ['send'] : [];
      },
      apply: ({ count }, move) =>
        move === 'send'
          ? { count: count + 1, client: 'waiting' }
          : { count, client: move === 'confirm' ? 'confirmed' : 'timedOut' },
      key: (state) => `${state.count}${state.client}`,
      faultOf: (move) => (move === 'send' || move === 'confirm' ? null : move),
      isRepair: () => false,
      hasSucceeded: (state) => state.client === 'confirmed',
      sentence: (move, { count }) => {
        if (move === 'confirm') return 'A acknowledges the increment';
        if (move !== 'send') return `${timeouts[move]}, so the request times out`;
        return `The client ${count === 0 ? 'adds 1 to the counter through A' : 'retries the increment'}, and every replica applies it`;
      },
      events: ({ move, after }) => incrementEvents(cluster, move, after),
      board: (state) =>
        buildClusterBoard(cluster, {
          coordinator: 0,
          summary: () => ({ facts: [{ name: 'count', value: `${state.count}` }] }),
          clients: [
            ['Client', { idle: null, waiting: 'waiting', timedOut: 'timed out', confirmed: 'added 1' }[state.client]],
          ],
        }),
    },
    isHarmed: ({ count }) => count > 1,
    outcome: () =>
      'The client meant to add 1, but the counter went up by 2. An increment has no ID, so Cassandra can’t recognise a retry.',
  };
}

function incrementEvents(cluster: Cluster, move: IncrementMove, { count }: Increment): readonly StepEvent[] {
  const client = cluster.nodes.length;
  const timeout = mark('action', client, 'times out');
  switch (move) {
    case 'send':
      return [
        ...broadcastEvents(cluster, client, 'add 1'),
        mark(count > 1 ? 'harm' : 'fact', cluster.replicas, `count = ${count}`),
      ];
    case 'confirm':
      return [message(0, client, ACKNOWLEDGED)];
    case 'lostMessage':
      return [lostMessage(0, client, 'response'), timeout];
    case 'pause':
      return [mark('pause', 0, 'pauses'), timeout, mark('recovery', 0, 'continues')];
    case 'cut':
      return [{ kind: 'network', cuts: [[0, client]] }, timeout, { kind: 'network', cuts: [] }];
    default:
      return [...briefOutageEvents(0, failureLabels[move]), timeout];
  }
}
