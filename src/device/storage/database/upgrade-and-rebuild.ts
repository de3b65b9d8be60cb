import { failed, ok } from '#base/result.ts';
import { openOrUpgrade, type DatabaseDependencies, type UpgradeReply, type UpgradeRequest } from './database.ts';
import { toStorageError } from '#device/storage/errors.ts';
import { migrate } from './migrations.ts';
import { rebuildProjections } from '#device/storage/rows/rebuild.ts';

/**
 * Brings an older database up to date in two transactions: the upgrade, and then the rebuild of its rows. If this is
 * stopped between them, the store rebuilds the rows when it next opens the database.
 */
export async function upgradeAndRebuild(
  { name, oldSchema }: UpgradeRequest,
  dependencies: DatabaseDependencies,
  onRebuild: (fraction: number) => void,
): Promise<UpgradeReply> {
  const openResult = await openOrUpgrade(
    name,
    dependencies,
    () => {},
    (upgrade) => migrate(upgrade, oldSchema),
  );
  if (!openResult.ok) return openResult;
  try {
    await rebuildProjections(openResult.value, { ...dependencies, onRebuild });
    return ok(null);
  } catch (error) {
    return failed(toStorageError(error));
  } finally {
    openResult.value.close();
  }
}
