/** Runs the contract tests for sync storage against real servers. */
import { describe } from 'vitest';
import { startGarage } from '#tests/support/sync/garage.ts';
import { startGitea } from '#tests/support/sync/gitea.ts';
import { getServerSkipReason } from '#tests/support/sync/install-servers.ts';
import { testRemoteContract } from '#tests/support/sync/remote-contract.ts';
import { startSeaweedFs } from '#tests/support/sync/seaweedfs.ts';

for (const [name, startServer] of [
  ['garage', startGarage],
  ['gitea', startGitea],
  ['seaweedfs', startSeaweedFs],
] as const) {
  const skipReason = getServerSkipReason(name);
  if (skipReason !== null) console.warn(skipReason);
  describe.skipIf(skipReason !== null)(name, () => testRemoteContract(() => startServer()));
}
