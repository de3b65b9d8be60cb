/**
 * Simulates the failures of each kind of lock service. The protocol's lock service is a single node that never fails,
 * so this module changes its state from outside.
 */
import { lockServiceNode, type LeaseLock } from '#simulation/protocols/lease-lock/protocol.ts';
import type { SettingValues } from '#optional/design/rules/model.ts';
import {
  withDurableState,
  type PatternState,
  type PatternStep,
} from '#optional/design/rules/patterns/protocol-steps.ts';
import { mark } from '#optional/design/rules/step-events.ts';

/** The state that the lock model tracks in addition to the protocol's world. */
export interface LockNotes {
  /** How many of the lock service's servers have crashed. */
  readonly serversDown: number;
  /**
   * How many more servers have to lose the lock before a majority can grant it to another client. Redlock starts at
   * three of its five servers, and the other services at one.
   */
  readonly serversToForget: number;
  readonly isHolderCutOff: boolean;
  /**
   * A sentence that explains why the service no longer considers the first client to be the holder. `null` until the
   * lock is lost or expires.
   */
  readonly whyFree: string | null;
}

export type LockState = PatternState<LeaseLock, LockNotes>;
export type LockStep = PatternStep<LeaseLock, LockNotes>;

/** For each service, how many servers have to be down before it can't grant a lock. */
const SERVERS_DOWN_FOR_OUTAGE: Readonly<Record<string, number>> = { redis: 1, failover: 2, redlock: 3, consensus: 2 };

export const initialLockNotes = ({ service }: SettingValues): LockNotes => ({
  serversDown: 0,
  serversToForget: service === 'redlock' ? 3 : 1,
  isHolderCutOff: false,
  whyFree: null,
});

export const isServiceUp = ({ service = '' }: SettingValues, { serversDown }: LockNotes): boolean =>
  serversDown < (SERVERS_DOWN_FOR_OUTAGE[service] ?? 1);

export const withFreeLock = ({ world, notes }: LockState, whyFree: string): LockState => ({
  world: withDurableState(world, lockServiceNode, { lease: null }),
  notes: { ...notes, whyFree },
});

/**
 * One timeline lane represents all the service's servers, so it's never drawn as down and gets one of these labels
 * instead.
 */
const lockLossLabels = {
  crash: 'master crashes, replica promoted',
  cut: 'master cut off, replica promoted',
  powerLoss: 'loses power, restarts',
  lostDisk: 'loses its disk',
  skewedClock: 'has a clock jump',
};

/**
 * Lists the lock service's faults. An entry is `false` if that fault isn't possible now. `isHeld` says whether the
 * service considers the first client to be the holder.
 */
export function listLockServiceFaults(
  settings: SettingValues,
  state: LockState,
  isHeld: boolean,
): readonly (LockStep | false)[] {
  const { service, appendfsync, lease } = settings;
  const { world, notes } = state;
  // True before the first grant, and again after a fault has erased the counter.
  const isTokenCounterZero = world.nodes[lockServiceNode]?.durable.token === 0;
  const serverName = service === 'redlock' ? 'One of the five Redis servers' : 'Redis';
  /** Creates a step in which one server loses the lock. The lock only becomes free once enough servers have lost it. */
  const createLockLossStep = (sentence: string, fault: keyof typeof lockLossLabels, whyFree: string): LockStep => ({
    sentence,
    fault,
    cause: [mark('trouble', lockServiceNode, (service === 'redlock' ? 'one server ' : '') + lockLossLabels[fault])],
    next: () => {
      if (notes.serversToForget > 1) return { world, notes: { ...notes, serversToForget: notes.serversToForget - 1 } };
      const freedState = withFreeLock(state, whyFree);
      // The token counter is stored the same way as the lock, so it's lost too, unless the lock has merely expired.
      return fault === 'skewedClock'
        ? freedState
        : { ...freedState, world: withDurableState(freedState.world, lockServiceNode, { token: 0 }) };
    },
  });
  return [
    isTokenCounterZero &&
      isServiceUp(settings, notes) && {
        sentence:
          service === 'redis'
            ? 'Redis crashes'
            : `${notes.serversDown > 0 ? 'Another' : 'One'} of the lock service’s servers crashes`,
        fault: 'crash',
        cause: [mark('trouble', lockServiceNode, service === 'redis' ? 'crashes' : 'one server crashes')],
        next: () => ({
          world,
          notes: {
            ...notes,
            serversDown: notes.serversDown + 1,
            serversToForget: Math.max(1, notes.serversToForget - 1),
          },
        }),
      },
    isTokenCounterZero &&
      notes.serversToForget > 1 && {
        sentence: 'Client 1 can’t reach two of the five Redis servers',
        fault: 'cut',
        cause: [mark('trouble', lockServiceNode, 'two servers cut off from Client 1')],
        next: () => ({ world, notes: { ...notes, serversToForget: 1 } }),
      },
    isHeld &&
      service === 'failover' &&
      notes.serversDown === 0 &&
      createLockLossStep(
        'The master crashes before its replica has the lock, and the replica is promoted',
        'crash',
        'The new master never received Client 1’s lock.',
      ),
    isHeld &&
      service === 'failover' &&
      notes.serversDown === 0 &&
      createLockLossStep(
        'The master is cut off before its replica has the lock, and the replica is promoted',
        'cut',
        'The new master never received Client 1’s lock.',
      ),
    isHeld &&
      appendfsync === 'everysec' &&
      createLockLossStep(
        `${serverName} loses power and restarts without the lock`,
        'powerLoss',
        'Client 1’s lock hadn’t been persisted yet.',
      ),
    isHeld &&
      (service === 'redis' || service === 'redlock') &&
      createLockLossStep(
        `${serverName} is replaced by an empty server`,
        'lostDisk',
        'Client 1’s lock was lost with the disk.',
      ),
    isHeld &&
      service !== 'consensus' &&
      lease !== 'none' &&
      createLockLossStep(
        `The clock on ${service === 'redlock' ? 'one' : 'the'} Redis server jumps forward, and the lock expires there`,
        'skewedClock',
        'Redis uses the wall clock to expire keys.',
      ),
  ];
}
