import { openBucket } from './bucket.ts';
import type { SyncNetwork } from './http.ts';
import type { RemoteAccess } from './pairing.ts';
import type { Remote } from './remote.ts';
import { openRepository } from './repository.ts';

export const openRemote = (access: RemoteAccess, network: SyncNetwork): Remote =>
  access.kind === 's3' ? openBucket(access, network) : openRepository(access, network);
