/** Upgrades a database of an older version. All steps run in the one transaction of the upgrade. */
import type { DBSchema, IDBPTransaction } from 'idb';
import type { LogEvent } from '#study/progress/log/event.ts';
import type { UpgradeTransaction } from './schema.ts';
import { packBatches } from './packing.ts';
import { requestEach } from './transaction.ts';

/** Schema 1 stored each event by itself. */
interface FirstSchema extends DBSchema {
  events: { key: string; value: { readonly event: LogEvent } };
}
const asFirstSchema = (upgrade: UpgradeTransaction) =>
  upgrade as unknown as IDBPTransaction<FirstSchema, ['events'], 'versionchange'>;

/** One step for each older schema, in order. Each upgrades the database to the next schema. */
const steps: readonly ((upgrade: UpgradeTransaction) => Promise<void>)[] = [
  async (upgrade) => {
    const log = upgrade.db.createObjectStore('log', { keyPath: ['lastTick', 'firstId'] });
    log.createIndex('subjects', 'subjects', { multiEntry: true });
    const old = asFirstSchema(upgrade);
    const stored = await old.objectStore('events').getAll();
    const batches = packBatches(stored.map(({ event }) => event));
    await requestEach(batches, (batch) => log.add(batch));
    old.db.deleteObjectStore('events');
  },
];

export async function migrate(upgrade: UpgradeTransaction, oldSchema: number): Promise<void> {
  for (const step of steps.slice(oldSchema - 1)) await step(upgrade);
}
