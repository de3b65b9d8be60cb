import type { NetworkFault } from '#simulation/simulator/schedule-options.ts';

/** What a run of the lab is made from. Whatever is absent is as the protocol's own example has it. */

export type LabFaultKind = 'crash' | 'restart' | 'pause' | 'resume' | 'cut' | 'heal';
export const labFaultKinds: readonly LabFaultKind[] = ['crash', 'restart', 'pause', 'resume', 'cut', 'heal'];

/** Made at its time if it is possible then. `cut` and `heal` are of the link to `other`, or of all links of the node. */
export interface LabFault {
  readonly at: number;
  readonly kind: LabFaultKind;
  /** A node's place in the cluster, from 0. */
  readonly node: number;
  readonly other?: number;
}

export type NumericRange = readonly [least: number, most: number];

export interface LabSettings {
  /** An id of the catalog. */
  readonly protocol: string;
  /** The rule that is taken away. */
  readonly broken?: string | undefined;
  /** How many nodes, clients aside. */
  readonly size?: number | undefined;
  /** Options of the protocol, by name. */
  readonly options?: Readonly<Record<string, unknown>> | undefined;
  readonly seed: number;
  /** In units of virtual time. */
  readonly latency?: NumericRange | undefined;
  /** The share of messages that are lost, 0 to 1. */
  readonly loss?: number | undefined;
  /** The share of messages that arrive twice, 0 to 1. */
  readonly duplication?: number | undefined;
  /** How long a client waits before it asks. */
  readonly thinkTime?: NumericRange | undefined;
  /** How many of the nodes that ask do so. */
  readonly clients?: number | undefined;
  /** How often each client makes its requests. */
  readonly rounds?: number | undefined;
  /** How fast each node's clock runs: 1 keeps time. */
  readonly clockRates?: readonly number[] | undefined;
  readonly faults?: readonly LabFault[] | undefined;
  /** What each node's client asks, by node, as the protocol writes requests. */
  readonly requests?: readonly (readonly unknown[])[] | undefined;
  /** Other names for the nodes, in their order. */
  readonly names?: readonly string[] | undefined;
  /** The moves of a figure or a puzzle, as their authors write them. They are made at once. */
  readonly script?: readonly string[] | undefined;
  /** The faults of a figure, as their authors write them, in place of `faults`. */
  readonly told?: readonly { readonly at: number; readonly move: string }[] | undefined;
  /** The id of a question that is asked when the lab opens. It has settings of its own. */
  readonly ask?: string | undefined;
  /** Where the run stands when the lab opens: at a virtual time, or after the moves of a shared position. */
  readonly time?: number | undefined;
  readonly position?: SharedPosition | undefined;
  /** Compares the run that the other settings lead to with a changed one. */
  readonly change?: ChosenChange | undefined;
  /** Where the changed run stands, if it is the one on the board. */
  readonly changed?: RunLocation | undefined;
}

export type RunLocation = Pick<LabSettings, 'position' | 'time'>;

export interface ChosenChange {
  /** Such as `preVote~true` or `size~5`. Links hold it, so it must not change. */
  readonly id: string;
  /** For each server that the change adds, a node of the original run on whose side of all cuts it stands. */
  readonly joins: readonly number[];
}

/** What leads to a position: how many moves the schedule has made, and what the reader has done in between. */
export interface RunPath {
  readonly steps: number;
  readonly made: readonly Intervention[];
}

/** A move, given by its index among all that were possible, or the end of a fault of the network. */
export type Intervention = { readonly after: number } & (
  | { readonly index: number }
  | { readonly repaired: NetworkFault }
);

export interface SharedPosition extends RunPath {
  /** The first digits of a digest of the world there, which shows whether the lab has changed since. */
  readonly end: string;
}

/** What may be chosen: enough to see anything, and never so much that a phone runs out of memory. */
export const labLimits = {
  seed: [0, 4_294_967_295],
  latency: [0, 10_000],
  share: [0, 0.9],
  thinkTime: [0, 10_000],
  clients: [0, 8],
  rounds: [1, 50],
  clockRate: [0.1, 10],
  at: [0, 1_000_000],
} as const satisfies Readonly<Record<string, NumericRange>>;

/** How many faults a set-up may have. */
export const MAX_LAB_FAULTS = 60;

/** A network that loses and repeats nothing. A link that says neither gets the network of the protocol's example. */
export const healthyNetwork = { loss: 0, duplication: 0 } as const;

/** Five Raft servers, and a client that keeps writing. */
export const initialLabSettings: LabSettings = { protocol: 'raft', size: 5, seed: 1, rounds: 50, ...healthyNetwork };

export const getDefaultLabSettings = (protocol: string): LabSettings =>
  protocol === initialLabSettings.protocol ? initialLabSettings : { protocol, seed: 1, ...healthyNetwork };
