/**
 * WebKit blocks every other page from opening the database while a frozen page is upgrading it. A page can't abort an
 * upgrade that is already committing, but it can always terminate a worker, so the upgrade runs in one.
 */
import type { UpgradeReply, UpgradeRequest } from '#device/storage/database/database.ts';
import type { UpgradeTasks } from '#device/workers/upgrade-worker.ts';
import { callWorker, type StartWorker } from '../call-worker.ts';
import { restartIfFrozen } from '../restart-if-frozen.ts';

/**
 * A worker also fails to load once the page has started to navigate away. This delay lets such a page freeze before it
 * can fall back to running the upgrade itself.
 */
const FALLBACK_DELAY_MS = 1000;

const startUpgradeWorker: StartWorker<UpgradeTasks> = () =>
  new Worker(new URL('../../workers/upgrade-worker.ts', import.meta.url), { type: 'module' });

/** Resolves with `null` if the worker fails, so that the page can run the upgrade itself. */
export async function upgradeInWorker(
  request: UpgradeRequest,
  onProgress: (fraction: number) => void,
): Promise<UpgradeReply | null> {
  const reply = await restartIfFrozen((signal) =>
    callWorker(startUpgradeWorker, 'upgradeDatabase', request, { report: onProgress }, signal),
  );
  if (reply === null) await new Promise((resolve) => setTimeout(resolve, FALLBACK_DELAY_MS));
  return reply;
}
