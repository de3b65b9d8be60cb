import type { NetworkFault } from '#simulation/simulator/schedule-options.ts';

export type LabFaultKind = 'crash' | 'restart' | 'pause' | 'resume' | 'cut' | 'heal';
export const labFaultKinds: readonly LabFaultKind[] = ['crash', 'restart', 'pause', 'resume', 'cut', 'heal'];

/**
 * A scheduled fault, which happens at time `at` if it's possible then. `cut` and `heal` apply to the link between
 * `node` and `other`, or to all of the node's links if `other` is absent.
 */
export interface LabFault {
  readonly at: number;
  readonly kind: LabFaultKind;
  /** The node's index in the cluster, counting from 0. */
  readonly node: number;
  readonly other?: number;
}

export type NumericRange = readonly [least: number, most: number];

/** The settings that define a lab run. Any that are absent default to the values in the protocol's example. */
export interface LabSettings {
  /** The protocol's ID in the catalogue. */
  readonly protocol: string;
  /** The protocol rule to break, as a key of the entry's `brokenRules`. */
  readonly broken?: string | undefined;
  /** The number of nodes, not counting clients. */
  readonly size?: number | undefined;
  /** The protocol's options, by name. */
  readonly options?: Readonly<Record<string, unknown>> | undefined;
  readonly seed: number;
  /** In units of virtual time. */
  readonly latency?: NumericRange | undefined;
  /** The fraction of messages that are lost, from 0 to 1. */
  readonly loss?: number | undefined;
  /** The fraction of messages that arrive twice, from 0 to 1. */
  readonly duplication?: number | undefined;
  /** How long a client waits before each request. */
  readonly thinkTime?: NumericRange | undefined;
  /** How many of the nodes that can make requests actually do. */
  readonly clients?: number | undefined;
  /** How many times each client makes its list of requests. */
  readonly rounds?: number | undefined;
  /** The speed of each node's clock, where 1 is accurate. */
  readonly clockRates?: readonly number[] | undefined;
  readonly faults?: readonly LabFault[] | undefined;
  /** Each node's client requests, in the protocol's own request format. */
  readonly requests?: readonly (readonly unknown[])[] | undefined;
  /** Custom names for the nodes, in node order. */
  readonly names?: readonly string[] | undefined;
  /** Moves from a figure or puzzle, as script lines. They're replayed as soon as the lab opens. */
  readonly script?: readonly string[] | undefined;
  /** A figure's faults, as script lines with their times. An alternative to `faults`. */
  readonly told?: readonly { readonly at: number; readonly move: string }[] | undefined;
  /** The ID of a question to ask when the lab opens. The question has its own settings. */
  readonly ask?: string | undefined;
  /** The virtual time to advance to when the lab opens, after any `position` or `script` has been replayed. */
  readonly time?: number | undefined;
  /** The moves to replay when the lab opens, from a shared link. */
  readonly position?: SharedPosition | undefined;
  /** If set, the run that the other settings describe is compared with a changed run. */
  readonly change?: ChosenChange | undefined;
  /** The location in the changed run, if that's the run shown on the board. */
  readonly changed?: RunLocation | undefined;
  /** The index of the history entry to view once the run has been replayed, if that isn't its latest moment. */
  readonly viewed?: number | undefined;
  /** The option that the learner has already chosen for the question in `ask`. */
  readonly guess?: string | undefined;
}

export type RunLocation = Pick<LabSettings, 'position' | 'time'>;

export interface ChosenChange {
  /** Such as `preVote~true` or `size~5`. It's stored in links, so it must never change. */
  readonly id: string;
  /** For each server that the change adds, a node from the original run. The server joins its side of any partition. */
  readonly joins: readonly number[];
}

/** Everything needed to replay a run up to a position. */
export interface RunPath {
  /** The number of scheduled moves made. */
  readonly steps: number;
  /** The learner's interventions between those moves. */
  readonly made: readonly Intervention[];
}

/**
 * A manual move, identified by its index among the possible moves, or the repair of a network fault. `after` is the
 * number of scheduled moves that came before it.
 */
export type Intervention = { readonly after: number } & (
  | { readonly index: number }
  | { readonly repaired: NetworkFault }
);

export interface SharedPosition extends RunPath {
  /**
   * The first digits of the final world's digest, used to detect whether the lab has changed since the link was made.
   */
  readonly end: string;
}

/** No run matches this position's empty digest, so the lab reports that it can't follow the link. */
export const INVALID_POSITION: SharedPosition = { steps: 0, end: '', made: [] };

/** Each setting's inclusive range: wide enough to show any behaviour, but not enough to exhaust a phone's memory. */
export const labLimits = {
  seed: [0, 4_294_967_295],
  latency: [0, 10_000],
  /** The fraction of messages that are lost or duplicated. */
  share: [0, 0.9],
  thinkTime: [0, 10_000],
  clients: [0, 8],
  rounds: [1, 50],
  clockRate: [0.1, 10],
  /** A virtual time, such as the time of a fault. */
  at: [0, 1_000_000],
} as const satisfies Readonly<Record<string, NumericRange>>;

/** The learner can't add scheduled faults beyond this number. A figure or a question may bring more. */
export const MAX_LAB_FAULTS = 60;

/**
 * A network with no loss or duplication. A link that omits these settings gets the network from the protocol's example.
 */
export const healthyNetwork = { loss: 0, duplication: 0 } as const;

/** Five Raft servers, and a client that keeps writing. */
export const initialLabSettings: LabSettings = { protocol: 'raft', size: 5, seed: 1, rounds: 50, ...healthyNetwork };

export const getDefaultLabSettings = (protocol: string): LabSettings =>
  protocol === initialLabSettings.protocol ? initialLabSettings : { protocol, seed: 1, ...healthyNetwork };
