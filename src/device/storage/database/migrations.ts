/** Upgrades an older database. All the steps run in the upgrade's single transaction. */
import type { DBSchema, IDBPTransaction } from 'idb';
import type { LogEvent } from '#study/progress/log/event.ts';
import type { UpgradeTransaction } from './schema.ts';
import { packBatches } from '#device/storage/log/packing.ts';
import { requestEach } from './transaction.ts';

/** Schema 1 stored events individually, instead of in batches. */
interface SchemaV1 extends DBSchema {
  events: { key: string; value: { readonly event: LogEvent } };
}
const asSchemaV1 = (upgrade: UpgradeTransaction) =>
  upgrade as unknown as IDBPTransaction<SchemaV1, ['events'], 'versionchange'>;

/** One step for each older schema, in order. Each step upgrades the database to the next schema. */
const MIGRATION_STEPS: readonly ((upgrade: UpgradeTransaction) => Promise<void>)[] = [
  async (upgrade) => {
    const logStore = upgrade.db.createObjectStore('log', { keyPath: ['lastTick', 'firstId'] });
    logStore.createIndex('subjects', 'subjects', { multiEntry: true });
    const v1Transaction = asSchemaV1(upgrade);
    const records = await v1Transaction.objectStore('events').getAll();
    const batches = packBatches(records.map(({ event }) => event));
    await requestEach(batches, (batch) => logStore.add(batch));
    v1Transaction.db.deleteObjectStore('events');
  },
];

export async function migrate(upgrade: UpgradeTransaction, oldSchema: number): Promise<void> {
  // Schemas are numbered from 1, so step 0 upgrades schema 1.
  for (const step of MIGRATION_STEPS.slice(oldSchema - 1)) await step(upgrade);
}
