/** Runs the contract tests for sync storage against real servers. */
import { describe } from 'vitest';
import { startGarage } from '#tests/optional/sync/support/garage.ts';
import { startGitea } from '#tests/optional/sync/support/gitea.ts';
import { getServerSkipReason } from '#tests/optional/sync/support/install-servers.ts';
import { testRemoteContract } from '#tests/optional/sync/support/remote-contract.ts';
import { startSeaweedFs } from '#tests/optional/sync/support/seaweedfs.ts';
import { chooseSweepSize } from '#tests/support/sweep.ts';

const servers = [
  ['garage', startGarage],
  ['gitea', startGitea],
  ['seaweedfs', startSeaweedFs],
] as const;

// The sample has one bucket and one repository.
for (const [name, startServer] of servers.slice(0, chooseSweepSize(2, servers.length))) {
  const skipReason = getServerSkipReason(name);
  if (skipReason !== null) console.warn(skipReason);
  describe.skipIf(skipReason !== null)(name, () => testRemoteContract(() => startServer()));
}
