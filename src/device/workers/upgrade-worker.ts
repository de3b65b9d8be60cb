/** Upgrades the database, and replies with the result. */
import { ok } from '#base/result.ts';
import { browserDependencies } from '#device/storage/browser-dependencies.ts';
import { openOrUpgrade, type UpgradeReply, type UpgradeRequest } from '#device/storage/database.ts';
import { migrate } from '#device/storage/migrations.ts';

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

// A rejected promise doesn't reach the page, but a reported error does. The page then runs the upgrade itself.
addEventListener('message', ({ data }: MessageEvent<UpgradeRequest>) => {
  upgradeDatabase(data).then((reply) => postMessage(reply), reportError);
});
