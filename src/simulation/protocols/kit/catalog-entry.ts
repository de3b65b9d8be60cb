import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import type { ScheduleOptions } from '#simulation/simulator/schedule-options.ts';
import type { NodeRenaming } from '#simulation/simulator/symmetry.ts';
import type { RunConfig, World } from '#simulation/simulator/world.ts';

/**
 * What an observation of a state returns. The goals of puzzles, and the sentences that tell players how far they are,
 * know a state only through its observations. An observation may look into every node, including its disk.
 */
export type ObservedValue = number | boolean | string;
/** Observations by name. The names appear in sentences, as in "charges" or "stale reads". */
export type Observations<State> = Readonly<Record<string, (state: State) => ObservedValue>>;
/** Options by name, as plain JSON. */
export type ExampleOptions = Readonly<Record<string, unknown>>;

/** A small cluster that runs a protocol, ready for both the search and the timed driver. */
export interface ProtocolExample<P extends AnyProtocol> {
  readonly config: RunConfig<P>;
  /** Observations that depend on the size or the options, in addition to those of the catalog entry. */
  readonly observations?: Observations<World<P>>;
  /** Keeps a search finite: a world for which this returns false is not explored any further. */
  readonly within?: (world: World<P>) => boolean;
  /**
   * The same limits in words, one each. This includes limits of the protocol itself, such as "each payment tried at
   * most three times".
   */
  readonly bounds?: readonly string[];
  /**
   * Groups of interchangeable nodes. A search may then treat worlds that differ only in the names of these nodes as
   * one.
   */
  readonly symmetry?: { readonly groups: readonly (readonly NodeId[])[]; readonly renaming?: NodeRenaming<P> };
  /** Removes packets that can no longer change anything. This is sound for goals that do not look at the network. */
  readonly withoutIdlePackets?: (world: World<P>) => World<P>;
  /** How the timed driver runs the example. */
  readonly timed: ScheduleOptions<P>;
  readonly invariants: readonly Invariant<World<P>>[];
  /** Whether the protocol has done its job. Tests ask this after faults have stopped and the network has healed. */
  readonly hasSettled: (world: World<P>) => boolean;
}

/** What a reader has chosen in the lab. `options` has a value for every option. */
export interface AssessmentInput {
  readonly size: number;
  readonly options: ExampleOptions;
  readonly latency: readonly [least: number, most: number];
  /** The share of messages that get lost. */
  readonly loss: number;
}

/**
 * What a set-up leads to, in a sentence or two. An `invalid` one cannot even be run, and an `impossible` one runs but
 * makes no sense. One that `stalls` is safe, but may make no progress.
 */
export type ConfigAssessment<P extends AnyProtocol = AnyProtocol> =
  | { readonly kind: 'sound' | 'stalls' | 'impossible' | 'invalid'; readonly text: string }
  | {
      readonly kind: 'unsafe';
      readonly text: string;
      /** Moves that break an invariant, when the clients make the requests of the example. */
      readonly breakingRun: (config: RunConfig<P>) => readonly Move<P>[];
    };

/** How the lab asks for an option. A number is a whole one, from 0 to 20 unless `range` says otherwise. */
interface OptionField {
  readonly label: string;
  readonly range?: readonly [least: number, most: number];
  /** Whether the number is a length of time, so that the lab adds its unit. */
  readonly isTime?: boolean;
}

/** One entry of the catalog. docs/how-to/add-a-protocol.md shows how to write one. */
export interface CatalogEntry<P extends AnyProtocol = AnyProtocol> {
  readonly id: string;
  readonly name: string;
  /** Where the protocol is described, such as "Ongaro & Ousterhout 2014, figure 2". */
  readonly source: string;
  /**
   * The rules that can be switched off. Each key names the mistake that the protocol then makes, such as
   * `quorumIsHalf`, and its value describes this mistake in a sentence.
   */
  readonly brokenRules: Readonly<Record<string, string>>;
  /**
   * For each rule whose absence does harm only after many moves, a run that shows the harm, in the words in which
   * authors write moves. For all other rules, a search finds such a run.
   */
  readonly harmfulRuns?: Readonly<Record<string, readonly string[]>>;
  /**
   * Says in one sentence why a cluster of so many nodes, not counting clients, works or does not work at the moment.
   * `null` if the state alone does not tell. Only asked while all rules hold.
   */
  readonly cause?: (world: World<P>, size: number) => string | null;
  /**
   * The numbers of nodes, not counting clients, that the example supports. The default comes first. Absent if there is
   * no choice.
   */
  readonly sizes?: readonly number[];
  /** What the lab calls one unit of virtual time. The default is `ms`. */
  readonly timeUnit?: 'ms' | 's';
  /** What the lab calls the size, if not "Servers". */
  readonly sizeLabel?: string;
  /** Further options of the example by name, with their default values, such as `retries: 2`. */
  readonly options?: ExampleOptions;
  /** The default values that depend on the size, such as a majority. */
  readonly optionsFor?: (size: number) => ExampleOptions;
  /** The options that the lab offers, which are numbers or yes and no. */
  readonly optionFields?: Readonly<Record<string, OptionField>>;
  /** Judges a set-up in which no rule is switched off. */
  readonly assess?: (chosen: AssessmentInput) => ConfigAssessment<P>;
  /** What can be observed about its worlds, in addition to what every world shows. */
  readonly observations?: Observations<World<P>>;
  /**
   * What is true of a world although no single node shows it, such as "x chosen by A and B". A puzzle shows the first two
   * below its nodes, and each has room for 56 characters. `names` are those of the nodes.
   */
  readonly notes?: (world: World<P>, names: readonly string[]) => readonly string[];
  /**
   * The example with all its rules, or without the rule that `broken` names. `size` is one of `sizes`, but if a missing
   * rule only does harm with a certain number of nodes, the example uses that number. `overrides` replace some of the
   * default `options`.
   */
  readonly example: (broken?: string, size?: number, overrides?: ExampleOptions) => ProtocolExample<P>;
}
