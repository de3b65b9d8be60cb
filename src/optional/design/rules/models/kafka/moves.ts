/** Lists the coarse-grained moves that are possible in a Kafka partition. */
import type { FaultKind } from '#optional/design/rules/faults.ts';
import {
  brokerAt,
  findBrokers,
  findInSyncBrokers,
  isVisibleToConsumers,
  findLeaderCandidates,
  findSilentBrokers,
  type ElectionKind,
  type State,
} from './state.ts';
import { hasControllerMajority } from './controllers.ts';
import type { Config } from './settings.ts';

export type BrokerFailure = 'crash' | 'powerLoss' | 'lostDisk';

/**
 * - `lostRecord` and `lostReply`: the connection breaks before the record or its acknowledgement arrives.
 * - `confirm`: the leader acknowledges the record.
 * - `fence`: the controller removes a silent broker from the in-sync set (ISR).
 * - `rejoin`: a broker catches up and returns to the ISR.
 * - `fetch`: followers copy the leader's log.
 * - `read`: a consumer's fetch misses the record.
 *
 * `at` is the index of the broker that the move applies to, and `by` is the kind of failure or election.
 */
export type Move =
  | { readonly kind: 'send' | 'lostRecord' | 'confirm' | 'lostReply' | 'heal' }
  | { readonly kind: 'fence' | 'rejoin' | 'restart' | 'read' | BrokerFailure; readonly at: number }
  | { readonly kind: 'controllerFails'; readonly controller: number; readonly by: BrokerFailure }
  | { readonly kind: 'elect'; readonly at: number; readonly by: ElectionKind }
  | { readonly kind: 'fetch' | 'cut' | 'lostZone'; readonly brokers: readonly number[] };

/**
 * The harm that a search looks for. `read` is a stale read. Writes stop because of failed servers in an `outage`, and
 * because of network partitions in a `split`.
 */
export type KafkaSearchFocus = 'loss' | 'read' | 'duplicate' | 'outage' | 'split';

/**
 * Whether enough controllers are up to elect a leader or change the ISR. Controllers only fail in the outage search,
 * because their failure can block an election but can't cause a wrong one.
 */
const canControllersAct = ({ controllers }: Config, focus: KafkaSearchFocus, state: State): boolean =>
  focus !== 'outage' || hasControllerMajority(controllers, state);

export const listAllKafkaMoves = (config: Config, focus: KafkaSearchFocus, state: State): readonly Move[] =>
  listMoves(config, focus, state, true);

/** `canServersFail` says whether to list the failures of brokers, controllers and zones, and the network partitions. */
function listMoves(config: Config, focus: KafkaSearchFocus, state: State, canServersFail: boolean): readonly Move[] {
  // A run ends at a stale read. It also ends at the acknowledgement, unless the search follows the record after that.
  if (state.missedAt !== null || (state.producer === 'confirmed' && focus !== 'loss' && focus !== 'read')) return [];
  const hasActiveController = canControllersAct(config, focus, state);
  if (state.leader === null && hasActiveController) {
    // The controller elects a leader as soon as it can, so no other move can come first.
    const [electionKind, candidates] = findLeaderCandidates(config, state);
    if (candidates.length > 0) return candidates.map((brokerId) => ({ kind: 'elect', at: brokerId, by: electionKind }));
  }
  const moves: Move[] = hasActiveController
    ? findSilentBrokers(state).map((brokerId) => ({ kind: 'fence', at: brokerId }))
    : [];
  moves.push(...listLeaderMoves(config, focus, state));
  if (hasActiveController) moves.push(...listRepairs(state));
  if (!canServersFail) return moves;
  if (focus !== 'split') moves.push(...listBrokerFailures(config, state));
  moves.push(...(focus === 'outage' ? listControllerFailures(config, state) : listNetworkPartitions(state)));
  return moves;
}

/** Omits moves that can't cause the harm any sooner than the same move at another point in the run. */
export function listPrunedKafkaMoves(config: Config, focus: KafkaSearchFocus, state: State): readonly Move[] {
  const tracksRecord = focus === 'loss' || focus === 'read';
  const silentBrokers =
    state.leader !== null && canControllersAct(config, focus, state) ? findSilentBrokers(state) : [];
  if (silentBrokers.length > 0) {
    // Several machines can fail at once. Any other move can just as well wait until the controller has reacted.
    const allowsSimultaneousFailures =
      tracksRecord && state.producer === 'confirmed' && !state.brokers.some(({ isCut }) => isCut);
    const brokersWithRecord = allowsSimultaneousFailures
      ? findBrokers(state, ({ isDown, copies }) => !isDown && copies > 0)
      : [];
    return [
      ...silentBrokers.map((brokerId) => ({ kind: 'fence', at: brokerId }) as const),
      ...brokersWithRecord.flatMap((brokerId) => [
        { kind: 'powerLoss', at: brokerId } as const,
        { kind: 'lostDisk', at: brokerId } as const,
      ]),
    ];
  }
  // Keep restarts, heals and rejoins only in the searches that need them, and drop the faults that can't lead to the
  // harm.
  return listMoves(config, focus, state, faultPhases[focus].includes(state.producer)).filter((move) => {
    if (move.kind === 'restart' || move.kind === 'heal') {
      return focus === 'duplicate' || (tracksRecord && state.leader === null);
    }
    if (move.kind === 'rejoin') return focus !== 'loss';
    const fault = getKafkaFaultKind(move);
    return fault === null || fault === 'lostMessage' || isFaultWorthTrying(focus, state, move);
  });
}

const faultKindByMove: Readonly<Partial<Record<Move['kind'], FaultKind>>> = {
  crash: 'crash',
  powerLoss: 'powerLoss',
  lostDisk: 'lostDisk',
  lostZone: 'lostZone',
  cut: 'cut',
  lostRecord: 'lostMessage',
  lostReply: 'lostMessage',
};

export const getKafkaFaultKind = (move: Move): FaultKind | null =>
  move.kind === 'controllerFails' ? move.by : (faultKindByMove[move.kind] ?? null);

/** The producer's states in which a failure or a network partition could contribute to each harm. */
const faultPhases: Readonly<Record<KafkaSearchFocus, readonly State['producer'][]>> = {
  outage: ['idle'],
  split: ['idle'],
  duplicate: ['waiting'],
  read: ['idle', 'waiting', 'confirmed'],
  loss: ['waiting', 'confirmed'],
};

/** Whether this fault, in one of the `faultPhases`, hits brokers that could contribute to the harm in `focus`. */
function isFaultWorthTrying(focus: KafkaSearchFocus, state: State, move: Move): boolean {
  if (focus === 'outage' || focus === 'split') return true;
  const affectedBrokers = getAffectedBrokers(move);
  const affectsLeader = state.leader !== null && affectedBrokers.includes(state.leader);
  if (focus === 'duplicate') return affectsLeader;
  if (state.producer === 'idle') return affectsLeader && move.kind === 'cut' && affectedBrokers.length === 1;
  const affectsRecord = affectedBrokers.some((brokerId) => brokerAt(state, brokerId).copies > 0);
  // Before the acknowledgement, a fault can only help to lose the record by stopping followers from getting it.
  if (state.producer === 'waiting') return !affectsRecord;
  // Losing the record also makes a fetch miss it.
  return affectsRecord || (focus === 'read' && affectsLeader);
}

function getAffectedBrokers(move: Move): readonly number[] {
  if ('brokers' in move) return move.brokers;
  return 'at' in move ? [move.at] : [];
}

/** Lists the moves that need a running leader: those of the producer, the followers and the consumer. */
function listLeaderMoves(config: Config, focus: KafkaSearchFocus, state: State): readonly Move[] {
  if (state.leader === null) return [];
  const leader = brokerAt(state, state.leader);
  if (leader.isDown) return [];
  const inSync = findInSyncBrokers(state);
  const leaderView: LeaderView = {
    brokerId: state.leader,
    inSync,
    laggingFollowers: inSync.filter((brokerId) => brokerAt(state, brokerId).copies !== leader.copies),
    connected: findBrokers(state, ({ isDown, isCut }) => !isDown && isCut === leader.isCut),
  };
  return [
    ...listProducerMoves(config, focus, state, leaderView),
    ...listFollowerMoves(config, focus, state, leaderView),
    ...(focus === 'read' && state.producer === 'confirmed' ? listStaleReads(config, state, leaderView) : []),
  ];
}

/** The running leader's view of the other brokers. */
interface LeaderView {
  readonly brokerId: number;
  readonly inSync: readonly number[];
  /** The members of the ISR whose log differs from the leader's. */
  readonly laggingFollowers: readonly number[];
  /** The brokers that the leader can reach, including itself. */
  readonly connected: readonly number[];
}

/** A second copy is already a duplicate, so more retries wouldn't show anything new. */
const MAX_RECORD_COPIES = 2;

function listProducerMoves(config: Config, focus: KafkaSearchFocus, state: State, leader: LeaderView): readonly Move[] {
  if (config.acks === 'all' && leader.inSync.length < config.minInSync) return [];
  const moves: Move[] = [];
  const wantsToSend = state.producer === 'idle' || state.producer === 'unsure';
  if (wantsToSend && brokerAt(state, leader.brokerId).copies < MAX_RECORD_COPIES) {
    moves.push({ kind: 'send' });
    if (config.acks === '0' && focus === 'loss') moves.push({ kind: 'lostRecord' });
  }
  if (state.producer === 'waiting' && (config.acks === '1' || leader.laggingFollowers.length === 0)) {
    moves.push({ kind: 'confirm' });
    if (focus === 'duplicate') moves.push({ kind: 'lostReply' });
  }
  return moves;
}

function listFollowerMoves(config: Config, focus: KafkaSearchFocus, state: State, leader: LeaderView): readonly Move[] {
  const moves: Move[] = [];
  const fetchingFollowers = leader.laggingFollowers.filter((brokerId) => leader.connected.includes(brokerId));
  if (fetchingFollowers.length > 0) moves.push({ kind: 'fetch', brokers: fetchingFollowers });
  // The ISR only changes through the controller.
  if (brokerAt(state, leader.brokerId).isCut || !canControllersAct(config, focus, state)) return moves;
  for (const brokerId of leader.connected) {
    if (!leader.inSync.includes(brokerId)) moves.push({ kind: 'rejoin', at: brokerId });
  }
  return moves;
}

/** Lists the consumer fetches that would miss the acknowledged record. */
function listStaleReads(config: Config, state: State, leader: LeaderView): readonly Move[] {
  const moves: Move[] = [];
  if (!isVisibleToConsumers(config, state)) moves.push({ kind: 'read', at: leader.brokerId });
  for (const brokerId of findBrokers(state, ({ isDeposed, copies }) => isDeposed && copies === 0)) {
    moves.push({ kind: 'read', at: brokerId });
  }
  // A follower only learns the high watermark from a later fetch.
  const follower = leader.inSync.find(
    (brokerId) => brokerId !== leader.brokerId && leader.connected.includes(brokerId),
  );
  if (config.readsFromFollowers && follower !== undefined) moves.push({ kind: 'read', at: follower });
  return moves;
}

/**
 * Lists the broker restarts, and the healing of a network partition. A broker can only re-register once its old session
 * has expired, which removes it from the ISR.
 */
const listRepairs = (state: State): readonly Move[] => [
  ...findBrokers(state, ({ isDown, standing }) => isDown && standing !== 'inSync').map(
    (brokerId) => ({ kind: 'restart', at: brokerId }) as const,
  ),
  ...(state.brokers.some(({ isCut }) => isCut) ? [{ kind: 'heal' } as const] : []),
];

const failureKinds: readonly BrokerFailure[] = ['crash', 'powerLoss', 'lostDisk'];

function listBrokerFailures({ zones }: Config, state: State): readonly Move[] {
  const moves: Move[] = [];
  for (const brokerId of findBrokers(state, ({ isDown }) => !isDown)) {
    for (const kind of failureKinds) moves.push({ kind, at: brokerId });
  }
  for (const zone of new Set(zones)) {
    moves.push({ kind: 'lostZone', brokers: findBrokers(state, (_, brokerId) => zones[brokerId] === zone) });
  }
  return moves;
}

const listControllerFailures = ({ controllers }: Config, { downControllers }: State): readonly Move[] =>
  controllers.elsewhere.flatMap((_, controller) =>
    downControllers.includes(controller) ? [] : failureKinds.map((by) => ({ kind: 'controllerFails', controller, by })),
  );

/**
 * A network partition cuts off either one broker or all but one from the controller. It replaces any earlier partition.
 */
function listNetworkPartitions(state: State): readonly Move[] {
  const upBrokers = findBrokers(state, ({ isDown }) => !isDown);
  // With two brokers, all but one is the same as one.
  const allButOne =
    upBrokers.length > 2 ? upBrokers.map((brokerId) => upBrokers.filter((otherId) => otherId !== brokerId)) : [];
  return [...upBrokers.map((brokerId) => [brokerId]), ...allButOne].map((brokers) => ({ kind: 'cut', brokers }));
}
