/** Builds the timeline events for the steps of a lock run. Fencing tokens are only shown if the store checks them. */
import type { SettingValues } from '#optional/design/rules/model.ts';
import { mark, message, when, type StepEvent } from '#optional/design/rules/step-events.ts';
import { lockServiceNode, storeNode, type LeaseLock } from '#simulation/protocols/lease-lock/protocol.ts';
import type { World } from '#simulation/simulator/world.ts';

const appendTokenToLabel = ({ fencing }: SettingValues, label: string, token = 0): string =>
  fencing === 'checked' ? `${label}, token ${token}` : label;

const isLockHeld = ({ nodes }: World<LeaseLock>): boolean => Boolean(nodes[lockServiceNode]?.durable.lease);

/** Returns a "lock is free" event if the step has freed the lock, and otherwise no events. */
export const buildLockFreedEvents = (before: World<LeaseLock>, after: World<LeaseLock>): readonly StepEvent[] =>
  when(isLockHeld(before) && !isLockHeld(after), mark('fact', lockServiceNode, 'lock is free'));

/** Takes the world before the step, so the token being granted is one higher than the service's current token. */
export const buildLockAcquireEvents = (
  settings: SettingValues,
  { nodes }: World<LeaseLock>,
  client: number,
): readonly StepEvent[] => [
  message(client, lockServiceNode, 'acquire'),
  message(
    lockServiceNode,
    client,
    appendTokenToLabel(settings, 'granted', (nodes[lockServiceNode]?.durable.token ?? 0) + 1),
  ),
  mark('crown', client, 'has the lock'),
];

/** Returns the events for a client's write to the store. Takes the world before the step. */
export function buildStoreWriteEvents(
  settings: SettingValues,
  { nodes }: World<LeaseLock>,
  client: number,
  isRejected: boolean,
): readonly StepEvent[] {
  const { job, token } = nodes[client]?.volatile ?? {};
  const previousValue = nodes[storeNode]?.durable.written?.value;
  const isHolder = nodes[lockServiceNode]?.durable.lease?.client === client;
  return [
    message(client, storeNode, appendTokenToLabel(settings, `write ${job?.value}`, token)),
    ...when(
      !isRejected,
      // Overwriting a value is only a harm if the writer no longer holds the lock.
      previousValue && !isHolder
        ? mark('harm', storeNode, `${job?.value} overwrites ${previousValue}`)
        : mark('fact', storeNode, `holds ${job?.value}`),
    ),
    message(storeNode, client, isRejected ? 'rejected' : 'written'),
    ...when(isHolder, mark('action', client, 'releases the lock')),
  ];
}
