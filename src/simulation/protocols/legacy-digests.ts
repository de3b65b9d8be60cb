/**
 * Links hold a digest of a state. Where the form of a protocol's state has changed since a release while its moves
 * stayed the same, this gives the state as that release wrote it, so that its links still open.
 */
import type { EtcdWatchDurable } from './etcd-watch/protocol.ts';
import { shortDigest } from '#simulation/simulator/digest.ts';
import type { System } from '#simulation/simulator/system.ts';

/** Whether `end` is the digest of this state, in this release or an earlier one. */
export function matchesStateDigest<State>(
  system: Pick<System<State, never>, 'toJson'>,
  state: State,
  end: string,
): boolean {
  if (shortDigest(system, state) === end) return true;
  const json = system.toJson?.(state) ?? state;
  return isEtcdWatch(json) && shortDigest({}, firstEtcdWatch(json)) === end;
}

interface EtcdWatchJson {
  readonly nodes: readonly { readonly durable: EtcdWatchDurable }[];
}

function isEtcdWatch(json: unknown): json is EtcdWatchJson {
  const durable = (json as Partial<EtcdWatchJson>).nodes?.[0]?.durable;
  return typeof durable?.compactedTo === 'number' && Array.isArray(durable.puts);
}

/** In the first release, the key had the value 0 from revision 1 on, and the watcher's unused disk was at revision 0. */
function firstEtcdWatch(json: EtcdWatchJson): unknown {
  const nodes = json.nodes.map((node, self) => {
    const { revision, compactedTo, puts } = node.durable;
    const first = compactedTo <= 1 ? [{ revision: 1, value: 0 }] : [];
    return { ...node, durable: { ...node.durable, revision: self === 0 ? revision : 0, puts: [...first, ...puts] } };
  });
  return JSON.parse(JSON.stringify({ ...json, nodes }).replaceAll(/"(value|view)":null/g, '"$1":0'));
}
