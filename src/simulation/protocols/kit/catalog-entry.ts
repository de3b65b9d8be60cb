import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import type { ScheduleOptions } from '#simulation/simulator/schedule-options.ts';
import type { NodeRenaming } from '#simulation/simulator/symmetry.ts';
import type { RunConfig, World } from '#simulation/simulator/world.ts';

/** The result of an observation. */
export type ObservedValue = number | boolean | string;
/**
 * Observations keyed by name, such as `staleReads`. An observation is a measurement of a state, and can look inside any
 * node, including its disk. Puzzle conditions refer to observations by name, so renaming one breaks course content.
 */
export type Observations<State> = Readonly<Record<string, (state: State) => ObservedValue>>;
/** Option values keyed by name, as plain JSON. */
export type ExampleOptions = Readonly<Record<string, unknown>>;

/**
 * A small cluster that runs a protocol. It's used both by the exhaustive search, and by the timed driver
 * (`schedule.ts`), which simulates one run over time.
 */
export interface ProtocolExample<P extends AnyProtocol> {
  readonly config: RunConfig<P>;
  /** Observations that depend on the size or the options. They're added to the catalog entry's observations. */
  readonly observations?: Observations<World<P>>;
  /** Keeps the search finite: it stops exploring at any world for which this returns false. */
  readonly within?: (world: World<P>) => boolean;
  /**
   * One phrase for each limit on the search that `config` doesn't show. A limit can come from `within`, or from the
   * protocol itself, such as "each payment tried at most three times".
   */
  readonly bounds?: readonly string[];
  /** Groups of interchangeable nodes. The search can merge worlds that only differ by a permutation of these nodes. */
  readonly symmetry?: { readonly groups: readonly (readonly NodeId[])[]; readonly renaming?: NodeRenaming<P> };
  /**
   * Removes packets that can no longer affect anything, which makes the search smaller. This is sound for goals that
   * don't inspect the network.
   */
  readonly withoutIdlePackets?: (world: World<P>) => World<P>;
  /** Settings for the timed driver, such as link latency and scheduled faults. */
  readonly timed: ScheduleOptions<P>;
  readonly invariants: readonly Invariant<World<P>>[];
  /**
   * Whether the protocol has done its job. Tests check this after the faults have stopped and the network has healed.
   */
  readonly hasSettled: (world: World<P>) => boolean;
}

/** The configuration that the learner has chosen in the lab. `options` has a value for every option. */
export interface AssessmentInput {
  readonly size: number;
  readonly options: ExampleOptions;
  /** The shortest and longest time that a message takes to arrive, in the entry's `timeUnit`. */
  readonly latency: readonly [min: number, max: number];
  /** The fraction of messages that are lost, from 0 to 1. */
  readonly loss: number;
}

/**
 * The verdict on a configuration, explained in a sentence or two of `text`.
 * - `sound`: no problem was found.
 * - `stalls`: it's safe, but may make no progress.
 * - `impossible`: it's meaningless, such as a quorum larger than the cluster. The lab rejects it unless a rule is
 * disabled.
 * - `invalid`: it can't be run at all, so the lab always rejects it.
 * - `unsafe`: it can violate an invariant.
 */
export type ConfigAssessment<P extends AnyProtocol = AnyProtocol> =
  | { readonly kind: 'sound' | 'stalls' | 'impossible' | 'invalid'; readonly text: string }
  | {
      readonly kind: 'unsafe';
      readonly text: string;
      /** Returns moves that violate an invariant, given that the clients make the example's requests. */
      readonly buildCounterexample: (config: RunConfig<P>) => readonly Move<P>[];
    };

/** The lab's form field for an option. A numeric option is an integer, from 0 to 20 unless `range` says otherwise. */
interface OptionField {
  readonly label: string;
  readonly range?: readonly [min: number, max: number];
  /** Whether the number is a duration, in which case the lab shows its unit. */
  readonly isTime?: boolean;
}

/** A protocol's entry in the catalog. docs/how-to/add-a-protocol.md shows how to write one. */
export interface CatalogEntry<P extends AnyProtocol = AnyProtocol> {
  readonly id: string;
  readonly name: string;
  /** Where the protocol is described, such as "Ongaro & Ousterhout 2014, figure 2". */
  readonly source: string;
  /**
   * The mistakes that can be switched on, each of which disables ("breaks") one of the protocol's rules. Maps the
   * mistake's ID, such as `quorumIsHalf`, to a one-sentence description.
   */
  readonly brokenRules: Readonly<Record<string, string>>;
  /**
   * Scripted counterexamples for the `brokenRules` whose counterexample is too long for the search to find. Each move
   * is a script line, as course authors write them.
   */
  readonly scriptedCounterexamples?: Readonly<Record<string, readonly string[]>>;
  /**
   * Explains in one sentence why a cluster of `size` nodes (not counting clients) is or isn't working right now.
   * Returns `null` if the state alone doesn't show why. Only called when no rule is disabled.
   */
  readonly explainStatus?: (world: World<P>, size: number) => string | null;
  /**
   * The cluster sizes that the example supports, with the default first. An example may add client nodes on top, as
   * Raft's does. Omitted if the size is fixed.
   */
  readonly sizes?: readonly number[];
  /** The lab's label for one unit of virtual time. Defaults to `ms`. */
  readonly timeUnit?: 'ms' | 's';
  /** The lab's label for the cluster size. Defaults to "Servers". */
  readonly sizeLabel?: string;
  /** The example's options and their default values, such as `retries: 2`. */
  readonly options?: ExampleOptions;
  /** Returns the option defaults that depend on the cluster size, such as a majority quorum. */
  readonly getOptionsForSize?: (size: number) => ExampleOptions;
  /** The options that the learner can change in the lab. Each is a number or a boolean. */
  readonly optionFields?: Readonly<Record<string, OptionField>>;
  /**
   * Assesses the configuration as if no rule were disabled. If one is, the lab ignores every verdict except `invalid`.
   */
  readonly assess?: (input: AssessmentInput) => ConfigAssessment<P>;
  /** This protocol's observations, in addition to the generic ones that every world has. */
  readonly observations?: Observations<World<P>>;
  /**
   * Returns facts about a world that no single node shows, such as "x chosen by A and B". A puzzle shows the first two
   * below its nodes, with up to 56 characters each. `names` holds the nodes' names.
   */
  readonly notes?: (world: World<P>, names: readonly string[]) => readonly string[];
  /**
   * Builds the example. `broken` is a key of `brokenRules`, or `undefined` for the correct protocol. `size` is one of
   * `sizes`, but is ignored if that mistake only shows at a certain size. `overrides` replaces some of the default
   * `options`.
   */
  readonly example: (broken?: string, size?: number, overrides?: ExampleOptions) => ProtocolExample<P>;
}
