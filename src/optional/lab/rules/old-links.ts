/**
 * Reads the two forms of lab link that the lab no longer writes. A saved configuration is a whole link in the log, so
 * both forms have to keep opening.
 */
import type { EtcdWatchDurable } from '#simulation/protocols/etcd-watch/protocol.ts';
import { shortDigest } from '#simulation/simulator/digest.ts';
import type { System } from '#simulation/simulator/system.ts';
import { INVALID_POSITION, type LabSettings, type SharedPosition } from './lab-settings.ts';

/**
 * Adds what a link's `hand` parameter implies to the settings from its other parameters: it gives the position, and
 * clients make their requests only once by default.
 */
export function applyHandParam(settings: LabSettings, hand: string | null): LabSettings {
  return hand ? { rounds: 1, ...settings, position: parseHandPosition(hand) } : settings;
}

/** Whether a link's `digest` matches this state. An `etcd-watch` link may have the digest of its preset-key format. */
export function matchesStateDigest<State>(
  system: Pick<System<State, never>, 'toJson'>,
  state: State,
  digest: string,
): boolean {
  if (shortDigest(system, state) === digest) return true;
  const json = system.toJson?.(state) ?? state;
  return isEtcdWatch(json) && shortDigest({}, toPresetKeyFormat(json)) === digest;
}

/** Parses text such as `lab.raft.0-14.f3aca335`, which only lists manual moves, all made from the start of the run. */
function parseHandPosition(text: string): SharedPosition {
  const { list, end = '' } = /^lab\.[a-z0-9-]+\.(?<list>\d[\d-]*)\.(?<end>[0-9a-f]{8})$/.exec(text)?.groups ?? {};
  return list === undefined
    ? INVALID_POSITION
    : { steps: 0, end, made: list.split('-').map((index) => ({ after: 0, index: Number(index) })) };
}

interface EtcdWatchJson {
  readonly nodes: readonly { readonly durable: EtcdWatchDurable }[];
}

function isEtcdWatch(json: unknown): json is EtcdWatchJson {
  const durable = (json as Partial<EtcdWatchJson>).nodes?.[0]?.durable;
  return typeof durable?.compactedTo === 'number' && Array.isArray(durable.puts);
}

/**
 * Converts to the format in which the key is preset to 0 from revision 1 until the first put, and the watcher's unused
 * disk is at revision 0. Node 0 is etcd.
 */
function toPresetKeyFormat(json: EtcdWatchJson): unknown {
  const nodes = json.nodes.map((node, self) => {
    const { revision, compactedTo, puts } = node.durable;
    const initialPuts = compactedTo <= 1 ? [{ revision: 1, value: 0 }] : [];
    return {
      ...node,
      durable: { ...node.durable, revision: self === 0 ? revision : 0, puts: [...initialPuts, ...puts] },
    };
  });
  // A missing key is `null` in the current format and 0 in this one, both in nodes and in messages.
  return JSON.parse(JSON.stringify({ ...json, nodes }).replaceAll(/"(value|view)":null/g, '"$1":0'));
}
