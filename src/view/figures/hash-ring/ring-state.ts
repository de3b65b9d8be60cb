/** What the reader has done to the ring, and what came of it. */
import { listed } from '#base/format-list.ts';
import type { HashRingBlock } from '#content/figures/hash-ring.ts';
import { allServers, KEY_COUNT, keyHashes, ownersOf, type Rule, type Server } from './placement.ts';

export interface RingState {
  readonly rule: Rule;
  readonly servers: readonly Server[];
  /** The server that joined or left last. It outlasts a change of the rule, so that the rules can be compared. */
  readonly changed?: Server;
}

export interface PlacedKey {
  readonly hash: number;
  readonly owner: Server;
  /** Its owner before the last change, if that was another one. */
  readonly movedFrom: Server | undefined;
}

export const startingRing: RingState = { rule: 'remainder', servers: ['A', 'B', 'C'] };

/** Adds or removes a server. The last one stays, because the keys need an owner. */
export function toggleServer(state: RingState, changed: Server): RingState {
  const servers = allServers.filter((server) => state.servers.includes(server) !== (server === changed));
  return servers.length === 0 ? state : { ...state, servers, changed };
}

export function placeKeys({ keyPrefix, serverPrefix }: HashRingBlock, state: RingState): readonly PlacedKey[] {
  const keys = keyHashes(keyPrefix);
  const owners = ({ servers }: RingState) => ownersOf(keys, serverPrefix, servers, state.rule);
  const before = owners(state.changed ? toggleServer(state, state.changed) : state);
  return owners(state).map((owner, index) => ({
    hash: keys[index] as number,
    owner,
    movedFrom: before[index] === owner ? undefined : before[index],
  }));
}

/** Says what the last change has moved. */
export function changeWords({ servers, changed }: RingState, keys: readonly PlacedKey[]): string {
  if (!changed) return `${listed(servers)} share ${KEY_COUNT} keys. Add or remove a server.`;
  const change = `${changed} ${servers.includes(changed) ? 'joined' : 'left'}`;
  const moved = keys.filter(({ movedFrom }) => movedFrom);
  if (moved.length === 0) return `${change}, and no key moved.`;
  const among = (end: 'owner' | 'movedFrom') =>
    listed(allServers.filter((server) => moved.some((key) => key[end] === server)));
  return `${change}, and ${moved.length} of ${KEY_COUNT} keys moved, from ${among('movedFrom')} to ${among('owner')}.`;
}
