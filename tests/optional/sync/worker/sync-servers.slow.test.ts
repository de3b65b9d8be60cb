/** Runs the contract tests for sync storage against real servers. */
import { describe } from 'vitest';
import { startGarage } from '#tests/optional/sync/support/garage.ts';
import { startGitea } from '#tests/optional/sync/support/gitea.ts';
import { getServerSkipReason } from '#tests/optional/sync/support/install-servers.ts';
import { testRemoteContract } from '#tests/optional/sync/support/remote-contract.ts';
import { startSeaweedFs } from '#tests/optional/sync/support/seaweedfs.ts';

for (const [name, startServer] of [
  ['garage', startGarage],
  ['gitea', startGitea],
  ['seaweedfs', startSeaweedFs],
] as const) {
  const skipReason = getServerSkipReason(name);
  if (skipReason !== null) console.warn(skipReason);
  describe.skipIf(skipReason !== null)(name, () => testRemoteContract(() => startServer()));
}
