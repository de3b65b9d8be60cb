/** What can happen to a Kafka partition, in large steps. */
import type { FaultKind } from '#simulation/design/faults.ts';
import {
  brokerAt,
  findBrokers,
  inSyncSet,
  isVisibleToConsumers,
  findLeaderCandidates,
  findSilentBrokers,
  type ElectionKind,
  type State,
} from './state.ts';
import { hasControllerMajority } from './controllers.ts';
import type { Config } from './settings.ts';

export type BrokerFailure = 'crash' | 'powerLoss' | 'lostDisk';

export type Move =
  | { readonly kind: 'send' | 'lostRecord' | 'confirm' | 'lostReply' | 'heal' }
  | { readonly kind: 'fence' | 'rejoin' | 'restart' | 'read' | BrokerFailure; readonly at: number }
  | { readonly kind: 'controllerFails'; readonly controller: number; readonly by: BrokerFailure }
  | { readonly kind: 'elect'; readonly at: number; readonly by: ElectionKind }
  | { readonly kind: 'fetch' | 'cut' | 'lostZone'; readonly brokers: readonly number[] };

/** What a search looks for. An outage comes from failed servers, and a split from cuts in the network. */
export type KafkaSearchFocus = 'loss' | 'read' | 'duplicate' | 'outage' | 'split';

/** Controllers only fail in the search for an outage, because their failure stops elections and cannot cause a wrong one. */
const canElect = ({ controllers }: Config, focus: KafkaSearchFocus, state: State): boolean =>
  focus !== 'outage' || hasControllerMajority(controllers, state);

export function listAllKafkaMoves(config: Config, focus: KafkaSearchFocus, state: State): readonly Move[] {
  if (state.missedAt !== null || (state.producer === 'confirmed' && focus !== 'loss' && focus !== 'read')) return [];
  const isControlled = canElect(config, focus, state);
  if (state.leader === null && isControlled) {
    // The controller elects a leader in the same step that makes the election possible.
    const [by, candidates] = findLeaderCandidates(config, state);
    if (candidates.length > 0) return candidates.map((at) => ({ kind: 'elect', at, by }));
  }
  return [
    ...(isControlled ? findSilentBrokers(state).map((at) => ({ kind: 'fence', at }) as const) : []),
    ...leaderMoves(config, focus, state),
    ...(isControlled ? repairs(state) : []),
    ...(focus === 'split' ? [] : failures(config, state)),
    ...(focus === 'outage' ? controllerFailures(config, state) : cuts(state)),
  ];
}

/** Leaves out the moves that cannot bring the harm about any sooner than the same move at another moment. */
export function listPrunedKafkaMoves(config: Config, focus: KafkaSearchFocus, state: State): readonly Move[] {
  const isAboutRecord = focus === 'loss' || focus === 'read';
  const silent = state.leader !== null && canElect(config, focus, state) ? findSilentBrokers(state) : [];
  if (silent.length > 0) {
    // Several machines can fail at once. Anything else may as well wait until the controller has reacted.
    const isBurst = isAboutRecord && state.producer === 'confirmed' && !state.brokers.some(({ isCut }) => isCut);
    const holders = isBurst ? findBrokers(state, ({ isDown, copies }) => !isDown && copies > 0) : [];
    return [
      ...silent.map((at) => ({ kind: 'fence', at }) as const),
      ...holders.flatMap((at) => [{ kind: 'powerLoss', at } as const, { kind: 'lostDisk', at } as const]),
    ];
  }
  return listAllKafkaMoves(config, focus, state).filter((move) => {
    if (move.kind === 'restart' || move.kind === 'heal') {
      return focus === 'duplicate' || (isAboutRecord && state.leader === null);
    }
    if (move.kind === 'rejoin') return focus !== 'loss';
    return (
      getKafkaFaultKind(move) === null || getKafkaFaultKind(move) === 'lostMessage' || isWorthTrying(focus, state, move)
    );
  });
}

const faultsOfMoves: Readonly<Partial<Record<Move['kind'], FaultKind>>> = {
  crash: 'crash',
  powerLoss: 'powerLoss',
  lostDisk: 'lostDisk',
  lostZone: 'lostZone',
  cut: 'cut',
  lostRecord: 'lostMessage',
  lostReply: 'lostMessage',
};

export const getKafkaFaultKind = (move: Move): FaultKind | null =>
  move.kind === 'controllerFails' ? move.by : (faultsOfMoves[move.kind] ?? null);

function isWorthTrying(focus: KafkaSearchFocus, state: State, move: Move): boolean {
  const struck = brokersStruckBy(move);
  const strikesLeader = struck.some((at) => at === state.leader);
  const hasRecord = struck.some((at) => brokerAt(state, at).copies > 0);
  // Until the confirmation, a fault only helps to lose the record if it keeps followers from getting it.
  const helpsToLose = state.producer === 'confirmed' ? hasRecord : state.producer === 'waiting' && !hasRecord;
  switch (focus) {
    case 'outage':
    case 'split':
      return state.producer === 'idle';
    case 'duplicate':
      return state.producer === 'waiting' && strikesLeader;
    case 'read':
      if (state.producer === 'idle') return strikesLeader && move.kind === 'cut' && struck.length === 1;
      // A fetch also misses a record that is lost.
      return helpsToLose || (state.producer === 'confirmed' && strikesLeader);
    case 'loss':
      return helpsToLose;
  }
}

function brokersStruckBy(move: Move): readonly number[] {
  if ('brokers' in move) return move.brokers;
  return 'at' in move ? [move.at] : [];
}

function leaderMoves(config: Config, focus: KafkaSearchFocus, state: State): readonly Move[] {
  if (state.leader === null) return [];
  const leader = brokerAt(state, state.leader);
  if (leader.isDown) return [];
  const inSync = inSyncSet(state);
  const view: LeaderView = {
    at: state.leader,
    inSync,
    behind: inSync.filter((at) => brokerAt(state, at).copies !== leader.copies),
    connected: findBrokers(state, ({ isDown, isCut }) => !isDown && isCut === leader.isCut),
  };
  return [
    ...producerMoves(config, focus, state, view),
    ...followerMoves(config, focus, state, view),
    ...(focus === 'read' && state.producer === 'confirmed' ? missingReads(config, state, view) : []),
  ];
}

/** The running leader, and how the brokers stand to it. */
interface LeaderView {
  readonly at: number;
  readonly inSync: readonly number[];
  /** The members of the ISR whose log differs from the leader's. */
  readonly behind: readonly number[];
  /** The brokers that it can reach, including itself. */
  readonly connected: readonly number[];
}

/** A second copy is already a duplicate, so further retries would show nothing new. */
const MOST_COPIES = 2;

function producerMoves(config: Config, focus: KafkaSearchFocus, state: State, leader: LeaderView): readonly Move[] {
  if (config.acks === 'all' && leader.inSync.length < config.minInSync) return [];
  const moves: Move[] = [];
  const wantsToSend = state.producer === 'idle' || state.producer === 'unsure';
  if (wantsToSend && brokerAt(state, leader.at).copies < MOST_COPIES) {
    moves.push({ kind: 'send' });
    if (config.acks === '0' && focus === 'loss') moves.push({ kind: 'lostRecord' });
  }
  if (state.producer === 'waiting' && (config.acks === '1' || leader.behind.length === 0)) {
    moves.push({ kind: 'confirm' });
    if (focus === 'duplicate') moves.push({ kind: 'lostReply' });
  }
  return moves;
}

function followerMoves(config: Config, focus: KafkaSearchFocus, state: State, leader: LeaderView): readonly Move[] {
  const moves: Move[] = [];
  const fetching = leader.behind.filter((at) => leader.connected.includes(at));
  if (fetching.length > 0) moves.push({ kind: 'fetch', brokers: fetching });
  // The ISR only changes through the controller.
  if (brokerAt(state, leader.at).isCut || !canElect(config, focus, state)) return moves;
  for (const at of leader.connected) if (!leader.inSync.includes(at)) moves.push({ kind: 'rejoin', at });
  return moves;
}

/** The fetches of a consumer that would miss the confirmed record. */
function missingReads(config: Config, state: State, leader: LeaderView): readonly Move[] {
  const moves: Move[] = [];
  if (!isVisibleToConsumers(config, state)) moves.push({ kind: 'read', at: leader.at });
  for (const at of findBrokers(state, ({ isDeposed, copies }) => isDeposed && copies === 0)) {
    moves.push({ kind: 'read', at });
  }
  // A follower only learns the high watermark from a later fetch.
  const follower = leader.inSync.find((at) => at !== leader.at && leader.connected.includes(at));
  if (config.readsFollowers && follower !== undefined) moves.push({ kind: 'read', at: follower });
  return moves;
}

/** A broker can only register again once its old session has expired, which takes it out of the ISR. */
const repairs = (state: State): readonly Move[] => [
  ...findBrokers(state, ({ isDown, standing }) => isDown && standing !== 'inSync').map(
    (at) => ({ kind: 'restart', at }) as const,
  ),
  ...(state.brokers.some(({ isCut }) => isCut) ? [{ kind: 'heal' } as const] : []),
];

const failureKinds: readonly BrokerFailure[] = ['crash', 'powerLoss', 'lostDisk'];

function failures({ zones }: Config, state: State): readonly Move[] {
  const moves: Move[] = [];
  for (const at of findBrokers(state, ({ isDown }) => !isDown)) {
    moves.push(...failureKinds.map((kind) => ({ kind, at })));
  }
  for (const zone of new Set(zones)) {
    moves.push({ kind: 'lostZone', brokers: findBrokers(state, (_, at) => zones[at] === zone) });
  }
  return moves;
}

const controllerFailures = ({ controllers }: Config, { downControllers }: State): readonly Move[] =>
  controllers.elsewhere.flatMap((_, controller) =>
    downControllers.includes(controller) ? [] : failureKinds.map((by) => ({ kind: 'controllerFails', controller, by })),
  );

/** A cut takes one broker away from the controller, or all but one. It replaces an earlier cut. */
function cuts(state: State): readonly Move[] {
  const up = findBrokers(state, ({ isDown }) => !isDown);
  // With two brokers, all but one is the same as one.
  const allButOne = up.length > 2 ? up.map((at) => up.filter((other) => other !== at)) : [];
  return [...up.map((at) => [at]), ...allButOne].map((brokers) => ({ kind: 'cut', brokers }));
}
