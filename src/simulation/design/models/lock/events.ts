/** Builds the timeline events for the steps of a lock run. Fencing tokens are only shown if the store checks them. */
import type { SettingValues } from '#simulation/design/model.ts';
import { mark, message, when, type StepEvent } from '#simulation/design/step-events.ts';
import { lockServiceNode, storeNode, type LeaseLock } from '#simulation/protocols/lease-lock/protocol.ts';
import type { World } from '#simulation/simulator/world.ts';

const withToken = ({ fencing }: SettingValues, label: string, token = 0): string =>
  fencing === 'checked' ? `${label}, token ${token}` : label;

const isLockHeld = ({ nodes }: World<LeaseLock>): boolean => Boolean(nodes[lockServiceNode]?.durable.lease);

export const lockChangeEvents = (before: World<LeaseLock>, after: World<LeaseLock>): readonly StepEvent[] =>
  when(isLockHeld(before) && !isLockHeld(after), mark('fact', lockServiceNode, 'lock is free'));

export const lockAcquireEvents = (
  settings: SettingValues,
  { nodes }: World<LeaseLock>,
  client: number,
): readonly StepEvent[] => [
  message(client, lockServiceNode, 'acquire'),
  message(lockServiceNode, client, withToken(settings, 'granted', (nodes[lockServiceNode]?.durable.token ?? 0) + 1)),
  mark('crown', client, 'has the lock'),
];

export function storeWriteEvents(
  settings: SettingValues,
  { nodes }: World<LeaseLock>,
  client: number,
  isRejected: boolean,
): readonly StepEvent[] {
  const { job, token } = nodes[client]?.volatile ?? {};
  const previousValue = nodes[storeNode]?.durable.written?.value;
  const isHolder = nodes[lockServiceNode]?.durable.lease?.client === client;
  return [
    message(client, storeNode, withToken(settings, `write ${job?.value}`, token)),
    ...when(
      !isRejected,
      previousValue && !isHolder
        ? mark('harm', storeNode, `${job?.value} overwrites ${previousValue}`)
        : mark('fact', storeNode, `holds ${job?.value}`),
    ),
    message(storeNode, client, isRejected ? 'rejected' : 'written'),
    ...when(isHolder, mark('action', client, 'releases the lock')),
  ];
}
