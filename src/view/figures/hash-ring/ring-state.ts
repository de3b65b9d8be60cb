/** What the reader has done to the ring, and what came of it. */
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
  /** The server that joined or left last. It outlasts a change of the rule, so that the rules can be compared. */
  readonly changed?: RingServer;
}

export interface PlacedKey {
  readonly hash: number;
  readonly owner: RingServer;
  /** Its owner before the last change, if that was another one. */
  readonly movedFrom: RingServer | undefined;
}

export const initialRingState: RingState = { rule: 'remainder', servers: ['A', 'B', 'C'] };

/** Adds or removes a server. The last one stays, because the keys need an owner. */
export function toggleServer(state: RingState, changed: RingServer): RingState {
  const servers = allRingServers.filter((server) => state.servers.includes(server) !== (server === changed));
  return servers.length === 0 ? state : { ...state, servers, changed };
}

export function placeKeys({ keyPrefix, serverPrefix }: HashRingBlock, state: RingState): readonly PlacedKey[] {
  const keys = computeKeyHashes(keyPrefix);
  const owners = ({ servers }: RingState) => computeKeyOwners(keys, serverPrefix, servers, state.rule);
  const before = owners(state.changed ? toggleServer(state, state.changed) : state);
  return owners(state).map((owner, index) => ({
    hash: keys[index] as number,
    owner,
    movedFrom: before[index] === owner ? undefined : before[index],
  }));
}

/** Says what the last change has moved. */
export function describeRingChange({ servers, changed }: RingState, keys: readonly PlacedKey[]): string {
  if (!changed) return `${formatList(servers)} share ${KEY_COUNT} keys. Add or remove a server.`;
  const change = `${changed} ${servers.includes(changed) ? 'joined' : 'left'}`;
  const moved = keys.filter(({ movedFrom }) => movedFrom);
  if (moved.length === 0) return `${change}, and no key moved.`;
  const among = (end: 'owner' | 'movedFrom') =>
    formatList(allRingServers.filter((server) => moved.some((key) => key[end] === server)));
  return `${change}, and ${moved.length} of ${KEY_COUNT} keys moved, from ${among('movedFrom')} to ${among('owner')}.`;
}
