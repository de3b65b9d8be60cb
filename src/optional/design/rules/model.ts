/**
 * A design model describes one product or pattern: its settings, and what can happen to one write under those settings.
 * A harm is something that goes wrong for the user, such as a lost write, and each of the model's questions asks
 * whether one harm can happen.
 *
 * A model only defines which moves are possible. `answers.ts` counts the faults and finds the answers, so a model never
 * contains a verdict.
 */
import type { System } from '#simulation/simulator/system.ts';
import type { BoardState } from '#simulation/simulator/board.ts';
import type { FaultKind } from './faults.ts';
import type { StepEvent, Transition } from './step-events.ts';

/** The value of each applicable setting, keyed by the setting's ID. */
export type SettingValues = Readonly<Record<string, string>>;

export interface DesignModel {
  readonly id: string;
  /** In the order in which the form shows them. A setting's choices may depend on the settings before it. */
  readonly settings: readonly DesignSetting[];
  /** The kinds of fault that occur in the model, which the learner may rule out. */
  readonly faults: readonly FaultKind[];
  readonly questions: readonly DesignQuestion[];
  /**
   * Returns a message in full sentences if the product would reject these settings or the model can't assess them, and
   * otherwise `null`.
   */
  readonly refusal?: (settings: SettingValues) => string | null;
  /**
   * Returns the search for each question, keyed by the question's ID. Questions that don't apply to these settings are
   * omitted. Searches that use the same system object share its states, which is much faster.
   */
  readonly searches: (settings: SettingValues) => Readonly<Record<string, AnyHarmSearch>>;
}

export interface DesignSetting {
  /** Links contain this ID and the choices' values, so neither may change after a release. */
  readonly id: string;
  readonly label: string;
  /** Whether the label is a name from the product's configuration, such as `synchronous_commit`. */
  readonly isCode?: boolean;
  /** A sentence that explains the setting. */
  readonly help?: string;
  /** Returns an empty list if the setting doesn't apply. */
  readonly choices: (precedingSettings: SettingValues) => readonly SettingChoice[];
  /**
   * Returns the product's default, which must be one of the choices. If a change to a preceding setting has made this
   * setting's value unavailable, that value is passed as `previousValue`, so that a similar choice can be returned.
   */
  readonly initial: (precedingSettings: SettingValues, previousValue?: string) => string;
  /**
   * Set this on every setting that you add to a released model. Links omit such a setting while it has its default
   * value, so older links, recordings and reviews stay the same. The default must therefore never change.
   */
  readonly isAdded?: boolean;
  /**
   * Set this if the field asks how a team restarts, promotes, fences or repairs its servers. A model only simulates the
   * ideal version of such a procedure, so comparisons never change the field. If a change makes the field applicable,
   * it gets the value `unarranged`, which describes a team that hasn't made any arrangements.
   */
  readonly operating?: { readonly unarranged: string };
}

export interface SettingChoice {
  readonly value: string;
  readonly label: string;
}

/** The broad category of a question's harm. For example, `writesStop` also covers reads and consumers that stop. */
export type Harm = 'lostWrite' | 'staleRead' | 'doneTwice' | 'writesStop';

/**
 * From worst to mildest: data is permanently lost or wrong, work stops, or there's a temporary effect that clears up by
 * itself.
 */
export const severities = ['loss', 'outage', 'passing'] as const;
export type Severity = (typeof severities)[number];

export interface DesignQuestion {
  /** Usually the harm's name. If a model has two questions about the same harm, the second needs a different ID. */
  readonly id: string;
  readonly harm: Harm;
  readonly severity: Severity;
  /** The harm in up to six words, for the verdict: "An acknowledged write is lost". */
  readonly title: string;
  /** Such as "Can an acknowledged write be lost?" */
  readonly text: string;
  /** Completes "One fault can …", as in "lose an acknowledged write". */
  readonly effect: string;
  /**
   * The IDs of the questions whose harm can always follow from this one without another fault. The property tests check
   * this.
   */
  readonly implies?: readonly string[];
  /**
   * Whether the only way to avoid this outage is to acknowledge writes that may be lost, which makes it a trade-off
   * rather than a flaw.
   */
  readonly isTradeOff?: boolean;
}

/**
 * States and moves must be plain JSON values. `key` should sort interchangeable servers, so that symmetric states share
 * a key.
 */
export interface DesignSystem<State, Move> extends System<State, Move> {
  /**
   * A key that ignores which zone each server is in, so that a search visits far fewer states once no zone is left to
   * lose.
   */
  readonly keyWithoutZones?: (state: State) => string;
  /**
   * The full list of moves, if `moves` prunes those that can't matter. The property tests check that both lists give
   * the same fault counts.
   */
  readonly allMoves?: (state: State) => readonly Move[];
  /**
   * Returns the move's kind of fault, or `null` for normal operation, which includes delays. The search limits the
   * number of faults, so the system doesn't have to. States with the same key must offer the same kinds of fault.
   */
  readonly faultOf: (move: Move, state: State) => FaultKind | null;
  /**
   * Whether the move ends a fault or needs a person: a server comes back, a partition heals or an operator steps in.
   */
  readonly isRepair: (move: Move, state: State) => boolean;
  /** Whether the work has succeeded, for example because the client was told that its write is saved. */
  readonly hasSucceeded: (state: State) => boolean;
  /** Describes the move in a sentence, without a full stop. `state` is the state before the move. */
  readonly sentence: (move: Move, state: State) => string;
  /** Returns each node's role and data for display. The nodes and their names must be the same in every state. */
  readonly board: (state: State) => BoardState;
  /** Returns the timeline events for a move, in order. The search never calls this. */
  readonly events: (step: Transition<State, Move>) => readonly StepEvent[];
}

/**
 * Whether a state that satisfies the goal can still be reached without another fault or a repair. Results are cached by
 * goal, so pass the same function every time.
 */
export type CanReach<State> = (goal: (state: State) => boolean) => boolean;

/** Everything needed to search for one question's harm. */
export interface HarmSearch<State, Move> {
  readonly system: DesignSystem<State, Move>;
  /** Whether the harm has happened. For example, writes have stopped if `!canReach(system.hasSucceeded)`. */
  readonly isHarmed: (state: State, canReach: CanReach<State>) => boolean;
  /** Explains in a few full sentences what has gone wrong in a harmed state, and why. */
  readonly outcome: (state: State) => string;
}

// oxlint-disable-next-line typescript/no-explicit-any -- the engine never looks inside a model's states and moves
export type AnyHarmSearch = HarmSearch<any, any>;

/** The configuration that a learner has entered. */
export interface DesignConfig {
  /** The model's ID. */
  readonly model: string;
  readonly settings: SettingValues;
  /** The kinds of fault that the search leaves out. */
  readonly ruledOut: readonly FaultKind[];
}
