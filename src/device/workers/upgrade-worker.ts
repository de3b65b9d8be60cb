/** The worker that upgrades the database. */
import { ok } from '#base/result.ts';
import { browserDependencies } from '#device/storage/browser-dependencies.ts';
import { openOrUpgrade, type UpgradeReply, type UpgradeRequest } from '#device/storage/database.ts';
import { migrate } from '#device/storage/migrations.ts';
import { serveTasks } from './serve-tasks.ts';

async function upgradeDatabase({ name, oldSchema }: UpgradeRequest): Promise<UpgradeReply> {
  const openResult = await openOrUpgrade(
    name,
    browserDependencies,
    () => {},
    (upgrade) => migrate(upgrade, oldSchema),
  );
  if (!openResult.ok) return openResult;
  openResult.value.close();
  return ok(null);
}

const tasks = { upgradeDatabase };
export type UpgradeTasks = typeof tasks;
serveTasks(tasks);
