/** The state of the hash ring figure, and the key placement that follows from it. */
import { formatList } from '#base/format-list.ts';
import type { HashRingBlock } from '#content/figures/hash-ring.ts';
import {
  allRingServers,
  KEY_COUNT,
  computeKeyHashes,
  computeKeyOwners,
  type PlacementRule,
  type RingServer,
} from './placement.ts';

export interface RingState {
  readonly rule: PlacementRule;
  readonly servers: readonly RingServer[];
  /** The server that joined or left most recently. It's kept when the rule changes, so the rules can be compared. */
  readonly lastToggledServer?: RingServer;
}

export interface PlacedKey {
  readonly hash: number;
  readonly owner: RingServer;
  /** The key's owner before the last change, or `undefined` if the key didn't move. */
  readonly movedFrom: RingServer | undefined;
}

export const initialRingState: RingState = { rule: 'remainder', servers: ['A', 'B', 'C'] };

/**
 * Adds or removes a server. Returns `state` itself if that would remove the last server, because the keys need an
 * owner.
 */
export function toggleServer(state: RingState, toggledServer: RingServer): RingState {
  const servers = allRingServers.filter((server) => state.servers.includes(server) !== (server === toggledServer));
  return servers.length === 0 ? state : { ...state, servers, lastToggledServer: toggledServer };
}

/** Returns each key with its owner under the current rule. */
export function placeKeys({ keyPrefix, serverPrefix }: HashRingBlock, state: RingState): readonly PlacedKey[] {
  const keyHashes = computeKeyHashes(keyPrefix);
  const computeOwners = ({ servers }: RingState) => computeKeyOwners(keyHashes, serverPrefix, servers, state.rule);
  // Toggling the same server again gives the state before the last change.
  const previousOwners = computeOwners(state.lastToggledServer ? toggleServer(state, state.lastToggledServer) : state);
  return computeOwners(state).map((owner, index) => ({
    hash: keyHashes[index] as number,
    owner,
    movedFrom: previousOwners[index] === owner ? undefined : previousOwners[index],
  }));
}

/** Describes the most recent change of servers, and which keys it moved. */
export function describeRingChange({ servers, lastToggledServer }: RingState, keys: readonly PlacedKey[]): string {
  if (!lastToggledServer) return `${formatList(servers)} share ${KEY_COUNT} keys. Add or remove a server.`;
  const change = `${lastToggledServer} ${servers.includes(lastToggledServer) ? 'joined' : 'left'}`;
  const movedKeys = keys.filter(({ movedFrom }) => movedFrom);
  if (movedKeys.length === 0) return `${change}, and no key moved.`;
  const formatServers = (field: 'owner' | 'movedFrom') =>
    formatList(allRingServers.filter((server) => movedKeys.some((key) => key[field] === server)));
  return `${change}, and ${movedKeys.length} of ${KEY_COUNT} keys moved, from ${formatServers('movedFrom')} to ${formatServers('owner')}.`;
}
