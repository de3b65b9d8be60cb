/**
 * A shared link contains a digest of a state. If a protocol's state format has changed since a release but its moves
 * haven't, this module converts the state back to that release's format, so that old links still open.
 */
import type { EtcdWatchDurable } from './etcd-watch/protocol.ts';
import { shortDigest } from '#simulation/simulator/digest.ts';
import type { System } from '#simulation/simulator/system.ts';

/** Whether `digest` matches this state, in either the current format or a legacy one. */
export function matchesStateDigest<State>(
  system: Pick<System<State, never>, 'toJson'>,
  state: State,
  digest: string,
): boolean {
  if (shortDigest(system, state) === digest) return true;
  const json = system.toJson?.(state) ?? state;
  return isEtcdWatch(json) && shortDigest({}, toLegacyEtcdWatch(json)) === digest;
}

interface EtcdWatchJson {
  readonly nodes: readonly { readonly durable: EtcdWatchDurable }[];
}

function isEtcdWatch(json: unknown): json is EtcdWatchJson {
  const durable = (json as Partial<EtcdWatchJson>).nodes?.[0]?.durable;
  return typeof durable?.compactedTo === 'number' && Array.isArray(durable.puts);
}

/**
 * Converts to the first release's format, where the key had the value 0 from revision 1 until the first put, and the
 * watcher's unused disk was at revision 0. Node 0 is etcd.
 */
function toLegacyEtcdWatch(json: EtcdWatchJson): unknown {
  const nodes = json.nodes.map((node, self) => {
    const { revision, compactedTo, puts } = node.durable;
    const initialPuts = compactedTo <= 1 ? [{ revision: 1, value: 0 }] : [];
    return {
      ...node,
      durable: { ...node.durable, revision: self === 0 ? revision : 0, puts: [...initialPuts, ...puts] },
    };
  });
  // A missing key is `null` in the current format and 0 in the legacy one, both in nodes and in messages.
  return JSON.parse(JSON.stringify({ ...json, nodes }).replaceAll(/"(value|view)":null/g, '"$1":0'));
}
