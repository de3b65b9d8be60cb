/** What the steps of a lock's run draw on the timeline. Tokens are left out unless the store checks them. */
import type { SettingValues } from '#simulation/design/model.ts';
import { mark, message, when, type StepEvent } from '#simulation/design/step-events.ts';
import { lockService, store, type LeaseLock } from '#simulation/protocols/lease-lock/protocol.ts';
import type { World } from '#simulation/simulator/world.ts';

const withToken = ({ fencing }: SettingValues, label: string, token = 0): string =>
  fencing === 'checked' ? `${label}, token ${token}` : label;

const isLent = ({ nodes }: World<LeaseLock>): boolean => Boolean(nodes[lockService]?.durable.lease);

export const lockChanges = (before: World<LeaseLock>, after: World<LeaseLock>): readonly StepEvent[] =>
  when(isLent(before) && !isLent(after), mark('fact', lockService, 'lock is free'));

export const takingEvents = (
  settings: SettingValues,
  { nodes }: World<LeaseLock>,
  client: number,
): readonly StepEvent[] => [
  message(client, lockService, 'acquire'),
  message(lockService, client, withToken(settings, 'granted', (nodes[lockService]?.durable.token ?? 0) + 1)),
  mark('crown', client, 'has the lock'),
];

export function writingEvents(
  settings: SettingValues,
  { nodes }: World<LeaseLock>,
  client: number,
  isRejected: boolean,
): readonly StepEvent[] {
  const { job, token } = nodes[client]?.volatile ?? {};
  const old = nodes[store]?.durable.written?.value;
  const isHolder = nodes[lockService]?.durable.lease?.client === client;
  return [
    message(client, store, withToken(settings, `write ${job?.value}`, token)),
    ...when(
      !isRejected,
      old && !isHolder
        ? mark('harm', store, `${job?.value} overwrites ${old}`)
        : mark('fact', store, `holds ${job?.value}`),
    ),
    message(store, client, isRejected ? 'rejected' : 'written'),
    ...when(isHolder, mark('action', client, 'releases the lock')),
  ];
}
