/** The contract of a storage, against real servers. */
import { describe } from 'vitest';
import { startGarage } from '#tests/support/sync/garage.ts';
import { startGitea } from '#tests/support/sync/gitea.ts';
import { getServerSkipReason } from '#tests/support/sync/install-servers.ts';
import { testRemoteContract } from '#tests/support/sync/remote-contract.ts';
import { startSeaweedFs } from '#tests/support/sync/seaweedfs.ts';

for (const [name, start] of [
  ['garage', startGarage],
  ['gitea', startGitea],
  ['seaweedfs', startSeaweedFs],
] as const) {
  const reason = getServerSkipReason(name);
  if (reason !== null) console.warn(reason);
  describe.skipIf(reason !== null)(name, () => testRemoteContract(() => start()));
}
