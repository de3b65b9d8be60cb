/** The searches in which a Cassandra row is written twice: by two clients with separate clocks, or by a retry. */
import type { HarmSearch } from '#optional/design/rules/model.ts';
import {
  ACKNOWLEDGED,
  briefOutageEvents,
  failureLabels,
  lostMessage,
  mark,
  message,
  type StepEvent,
} from '#optional/design/rules/step-events.ts';
import { buildClusterBoard } from './board.ts';
import { broadcastEvents } from './events.ts';
import type { Cluster } from './settings.ts';

interface OverwriteState {
  /** How many seconds the second client's clock is behind. */
  readonly skew: number;
  /** The number of acknowledged writes so far. */
  readonly confirmed: number;
  /** The row on every replica. The first write sets `value` to 1, and the second sets it to 2. */
  readonly row: { readonly value: number; readonly timestamp: number };
}

const START_TIME_SECONDS = 10;
const CLOCK_SKEW_SECONDS = 5;

function getSecondClientRole(acknowledgedWrites: number, skew: number): string | null {
  if (acknowledgedWrites > 1) return 'wrote 2';
  return skew > 0 ? 'clock behind' : null;
}

/**
 * Searches for a run in which an earlier write overrides a later one. The writes are one second apart and both reach
 * every replica, so their timestamps alone decide. With `hasMixedTimestamps`, the first write has a clock timestamp,
 * like the rows that a table already had when its writers switched to version numbers.
 */
export function createOverwriteSearch(
  cluster: Cluster,
  statement: string,
  hasMixedTimestamps: boolean,
): HarmSearch<OverwriteState, 'write' | 'skew'> {
  /** Returns the next write's timestamp. `statement` is the setting's value: `clock`, `version` or `conditional`. */
  const getWriteTimestamp = ({ skew, confirmed, row }: OverwriteState): number => {
    if (statement === 'version') return hasMixedTimestamps && confirmed === 0 ? START_TIME_SECONDS : confirmed + 1;
    const clockTime = START_TIME_SECONDS + confirmed - (confirmed > 0 ? skew : 0);
    // Replicas reject a ballot lower than one they've already promised, so Paxos retries with a higher one.
    return statement === 'conditional' ? Math.max(clockTime, row.timestamp + 1) : clockTime;
  };
  return {
    system: {
      init: () => ({ skew: 0, confirmed: 0, row: { value: 0, timestamp: 0 } }),
      moves: ({ skew, confirmed }) => {
        if (confirmed === 2) return [];
        return skew === 0 ? ['skew', 'write'] : ['write'];
      },
      apply: (state, move) => {
        if (move === 'skew') return { ...state, skew: CLOCK_SKEW_SECONDS };
        const newRow = { value: state.confirmed + 1, timestamp: getWriteTimestamp(state) };
        return {
          ...state,
          confirmed: newRow.value,
          row: newRow.timestamp > state.row.timestamp ? newRow : state.row,
        };
      },
      key: (state) => JSON.stringify(state),
      faultOf: (move) => (move === 'skew' ? 'skewedClock' : null),
      isRepair: () => false,
      hasSucceeded: ({ confirmed }) => confirmed === 2,
      sentence: (move, state) => {
        if (move === 'skew') return `Client 2’s clock falls ${CLOCK_SKEW_SECONDS} seconds behind`;
        if (hasMixedTimestamps) {
          return state.confirmed === 0
            ? `Client 1 writes x = 1 with the default timestamp (here ${START_TIME_SECONDS}), which comes from a clock`
            : 'Client 2 writes x = 2 with the version number 2 as its timestamp, and the write is acknowledged';
        }
        const writer = state.confirmed === 0 ? 'Client 1 writes x = 1' : 'A second later, Client 2 writes x = 2';
        return `${writer} with timestamp ${getWriteTimestamp(state)}, and the write is acknowledged`;
      },
      events: ({ before, move, after: { confirmed, row } }) => {
        if (move === 'skew') return [mark('trouble', cluster.nodes.length + 1, `clock ${CLOCK_SKEW_SECONDS} s behind`)];
        const client = cluster.nodes.length + before.confirmed;
        const isApplied = row.value === confirmed;
        return [
          ...broadcastEvents(cluster, client, `x = ${confirmed}, stamp ${getWriteTimestamp(before)}`),
          mark(isApplied ? 'fact' : 'harm', cluster.replicas, `${isApplied ? 'stores' : 'keeps'} x = ${row.value}`),
          message(0, client, ACKNOWLEDGED),
        ];
      },
      board: ({ skew, confirmed, row }) =>
        buildClusterBoard(cluster, {
          summary: (node) => ({
            facts: cluster.replicas.includes(node)
              ? [
                  { name: 'x =', value: `${row.value}` },
                  { name: 'stamp', value: `${row.timestamp}` },
                ]
              : [],
          }),
          clients: [
            ['Client 1', confirmed > 0 ? 'wrote 1' : null],
            ['Client 2', getSecondClientRole(confirmed, skew)],
          ],
        }),
    },
    isHarmed: ({ confirmed, row }) => row.value !== confirmed,
    outcome: () =>
      `Both writes were acknowledged, but every replica keeps x = 1, because the higher timestamp wins. ${
        hasMixedTimestamps
          ? 'A clock timestamp counts microseconds since 1970, so a version number never catches up with it.'
          : 'No consistency level changes that.'
      }`,
  };
}

interface IncrementState {
  /** The counter's value, which is the same on every replica. */
  readonly count: number;
  readonly client: 'idle' | 'waiting' | 'timedOut' | 'confirmed';
}

type IncrementMove = 'send' | 'confirm' | 'lostMessage' | 'crash' | 'powerLoss' | 'pause' | 'cut';

const timeoutCauses = {
  lostMessage: 'A’s response is lost',
  crash: 'A crashes before responding, and restarts',
  powerLoss: 'A loses power before responding, and restarts',
  pause: 'A pauses for longer than the client’s timeout',
  cut: 'A brief network partition delays the response',
} as const;

/** Searches for a run in which a counter increment times out and the retry is counted too. */
export function createIncrementSearch(
  cluster: Cluster,
  shouldRetry: boolean,
): HarmSearch<IncrementState, IncrementMove> {
  const faults = Object.keys(timeoutCauses) as (keyof typeof timeoutCauses)[];
  return {
    system: {
      init: () => ({ count: 0, client: 'idle' }),
      moves: (state) => {
        if (state.client === 'waiting') return ['confirm', ...faults];
        return state.client === 'idle' || (state.client === 'timedOut' && shouldRetry) ? ['send'] : [];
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
        if (move !== 'send') return `${timeoutCauses[move]}, so the request times out`;
        return `The client ${count === 0 ? 'adds 1 to the counter through A' : 'retries the increment'}, and every replica applies it`;
      },
      events: ({ move, after }) => buildIncrementEvents(cluster, move, after),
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

function buildIncrementEvents(cluster: Cluster, move: IncrementMove, { count }: IncrementState): readonly StepEvent[] {
  const client = cluster.nodes.length;
  const timeoutEvent = mark('action', client, 'times out');
  switch (move) {
    case 'send':
      return [
        ...broadcastEvents(cluster, client, 'add 1'),
        mark(count > 1 ? 'harm' : 'fact', cluster.replicas, `count = ${count}`),
      ];
    case 'confirm':
      return [message(0, client, ACKNOWLEDGED)];
    case 'lostMessage':
      return [lostMessage(0, client, 'response'), timeoutEvent];
    case 'pause':
      return [mark('pause', 0, 'pauses'), timeoutEvent, mark('recovery', 0, 'continues')];
    case 'cut':
      return [{ kind: 'network', cuts: [[0, client]] }, timeoutEvent, { kind: 'network', cuts: [] }];
    default:
      return [...briefOutageEvents(0, failureLabels[move]), timeoutEvent];
  }
}
