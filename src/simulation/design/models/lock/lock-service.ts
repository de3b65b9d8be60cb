/** How each kind of lock service fails. The protocol has a single service that never does, so this acts on it from outside. */
import { lockServiceNode, type LeaseLock } from '#simulation/protocols/lease-lock/protocol.ts';
import type { SettingValues } from '#simulation/design/model.ts';
import { withDurableState, type PatternState, type PatternStep } from '#simulation/design/patterns/protocol-steps.ts';
import { mark } from '#simulation/design/step-events.ts';

export interface LockNotes {
  readonly serversDown: number;
  /** How many servers have to forget the lock before a majority can give it to somebody else. */
  readonly serversToForget: number;
  readonly isHolderCutOff: boolean;
  /** Why the service no longer counts the first client as the holder, as a sentence. */
  readonly whyFree: string | null;
}

export type LockState = PatternState<LeaseLock, LockNotes>;
export type LockStep = PatternStep<LeaseLock, LockNotes>;

/** How many of its servers have to be down before a service gives out no lock. */
const OUTAGE: Readonly<Record<string, number>> = { redis: 1, failover: 2, redlock: 3, consensus: 2 };

export const initialLockNotes = ({ service }: SettingValues): LockNotes => ({
  serversDown: 0,
  serversToForget: service === 'redlock' ? 3 : 1,
  isHolderCutOff: false,
  whyFree: null,
});

export const isServiceUp = ({ service = '' }: SettingValues, { serversDown }: LockNotes): boolean =>
  serversDown < (OUTAGE[service] ?? 1);

export const withFreeLock = ({ world, notes }: LockState, whyFree: string): LockState => ({
  world: withDurableState(world, lockServiceNode, { lease: null }),
  notes: { ...notes, whyFree },
});

/** One lane stands for all the servers of the service, so it's never drawn as down. */
const forgettingLabels = {
  crash: 'master crashes, replica promoted',
  cut: 'master cut off, replica promoted',
  powerLoss: 'loses power, restarts',
  lostDisk: 'loses its disk',
  skewedClock: 'has a clock jump',
};

/** The faults of the service. `isHeld` says whether it has lent the lock to the first client. */
export function listLockServiceFaults(
  settings: SettingValues,
  state: LockState,
  isHeld: boolean,
): readonly (LockStep | false)[] {
  const { service, appendfsync, lease } = settings;
  const { world, notes } = state;
  const isUnused = world.nodes[lockServiceNode]?.durable.token === 0;
  const server = service === 'redlock' ? 'One of the five Redis servers' : 'Redis';
  const forgets = (sentence: string, fault: keyof typeof forgettingLabels, why: string): LockStep => ({
    sentence,
    fault,
    cause: [mark('trouble', lockServiceNode, (service === 'redlock' ? 'one server ' : '') + forgettingLabels[fault])],
    next: () => {
      if (notes.serversToForget > 1) return { world, notes: { ...notes, serversToForget: notes.serversToForget - 1 } };
      const free = withFreeLock(state, why);
      // The counter behind the tokens is a write like the lock, so it is lost with it.
      return fault === 'skewedClock'
        ? free
        : { ...free, world: withDurableState(free.world, lockServiceNode, { token: 0 }) };
    },
  });
  return [
    isUnused &&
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
    isUnused &&
      notes.serversToForget > 1 && {
        sentence: 'Client 1 can’t reach two of the five Redis servers',
        fault: 'cut',
        cause: [mark('trouble', lockServiceNode, 'two servers cut off from Client 1')],
        next: () => ({ world, notes: { ...notes, serversToForget: 1 } }),
      },
    isHeld &&
      service === 'failover' &&
      notes.serversDown === 0 &&
      forgets(
        'The master crashes before its replica has the lock, and the replica is promoted',
        'crash',
        'The new master never received Client 1’s lock.',
      ),
    isHeld &&
      service === 'failover' &&
      notes.serversDown === 0 &&
      forgets(
        'The master is cut off before its replica has the lock, and the replica is promoted',
        'cut',
        'The new master never received Client 1’s lock.',
      ),
    isHeld &&
      appendfsync === 'everysec' &&
      forgets(
        `${server} loses power and restarts without the lock`,
        'powerLoss',
        'Client 1’s lock hadn’t been persisted yet.',
      ),
    isHeld &&
      (service === 'redis' || service === 'redlock') &&
      forgets(`${server} is replaced by an empty server`, 'lostDisk', 'Client 1’s lock was lost with the disk.'),
    isHeld &&
      service !== 'consensus' &&
      lease !== 'none' &&
      forgets(
        `The clock on ${service === 'redlock' ? 'one' : 'the'} Redis server jumps forward, and the lock expires there`,
        'skewedClock',
        'Redis uses the wall clock to expire keys.',
      ),
  ];
}
