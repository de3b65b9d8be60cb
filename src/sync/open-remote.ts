import { openBucket } from './bucket.ts';
import type { SyncNetwork } from './http.ts';
import type { Place } from './pairing.ts';
import type { Remote } from './remote.ts';
import { openRepository } from './repository.ts';

export const openRemote = (place: Place, network: SyncNetwork): Remote =>
  place.kind === 's3' ? openBucket(place, network) : openRepository(place, network);
