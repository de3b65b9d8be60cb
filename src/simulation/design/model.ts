/**
 * A design model describes one product or pattern: its settings, and what can happen to one write under them. It only
 * says which moves are possible. Counting faults and finding answers is the work of `answers.ts`, so no model holds a
 * verdict.
 */
import type { System } from '#simulation/simulator/system.ts';
import type { BoardState } from '#simulation/simulator/board.ts';
import type { FaultKind } from './faults.ts';
import type { StepEvent, Transition } from './step-events.ts';

/** The value of each setting that applies, by the setting's id. */
export type SettingValues = Readonly<Record<string, string>>;

export interface DesignModel {
  readonly id: string;
  /** In the order of the form. The choices of a setting may depend on the settings before it. */
  readonly settings: readonly DesignSetting[];
  /** The kinds of fault that occur in the model, which the learner may rule out. */
  readonly faults: readonly FaultKind[];
  readonly questions: readonly DesignQuestion[];
  /** Why the product would reject these settings, or why the model cannot judge them, in whole sentences. */
  readonly refusal?: (settings: SettingValues) => string | null;
  /**
   * What to search, by the id of the question. A question that makes no sense for these settings is left out. Questions
   * that name the very same system share its states, which is much faster.
   */
  readonly searches: (settings: SettingValues) => Readonly<Record<string, AnyHarmSearch>>;
}

export interface DesignSetting {
  /** Links hold the id and the values of the choices, so neither may change after a release. */
  readonly id: string;
  readonly label: string;
  /** Whether the label is a name from the product's configuration, such as `synchronous_commit`. */
  readonly isCode?: boolean;
  /** A sentence on what it means. */
  readonly help?: string;
  /** Empty if the setting does not apply. */
  readonly choices: (earlier: SettingValues) => readonly SettingChoice[];
  /**
   * The product's default, which must be among the choices. `lost` is the value that the setting had, if a change to an
   * earlier setting has taken that choice away.
   */
  readonly initial: (earlier: SettingValues, lost?: string) => string;
  /**
   * Set it on every setting that you add to a released model. A link leaves such a setting out while it has its default, so
   * older links, recordings and reviews stay as they are, and that default must never change.
   */
  readonly isAdded?: boolean;
  /**
   * Set it if the field asks how a team restarts, promotes, fences or repairs its servers. A model only knows the ideal form
   * of that, so no comparison changes the answer. Where a change makes the field apply, it gets the answer `unarranged`,
   * which holds if nobody has done anything about it.
   */
  readonly operating?: { readonly unarranged: string };
}

export interface SettingChoice {
  readonly value: string;
  readonly label: string;
}

export type Harm = 'lostWrite' | 'staleRead' | 'doneTwice' | 'writesStop';

/** From the worst to the mildest: data that is lost or wrong for good, work that stops, and an effect that passes by itself. */
export const severities = ['loss', 'outage', 'passing'] as const;
export type Severity = (typeof severities)[number];

export interface DesignQuestion {
  /** Usually the name of the harm. A model with two questions about one harm gives the second another id. */
  readonly id: string;
  readonly harm: Harm;
  readonly severity: Severity;
  /** The harm in up to six words, for the verdict: "An acknowledged write is lost". */
  readonly title: string;
  /** Such as "Can an acknowledged write be lost?" */
  readonly text: string;
  /** Completes "One fault can …", as in "lose an acknowledged write". */
  readonly effect: string;
  /** The questions whose harm can always follow from this one without a further fault. The laws hold the model to it. */
  readonly implies?: readonly string[];
  /** Whether a set-up can only avoid this outage by confirming writes that it may lose, so that it is no flaw. */
  readonly isTradeOff?: boolean;
}

/** The states and moves are plain JSON values. `key` should sort the servers that are interchangeable. */
export interface DesignSystem<State, Move> extends System<State, Move> {
  /** A key that ignores where the servers stand, so that searches in which no zone is lost meet far fewer states. */
  readonly keyWithoutZones?: (state: State) => string;
  /** If `moves` leaves out those that cannot matter, this has them all. The laws check that both give the same counts. */
  readonly allMoves?: (state: State) => readonly Move[];
  /**
   * The kind of fault that a move is, or `null` for what happens on a good day, including delays. The search limits
   * faults, so the system need not. States with the same key must offer the same kinds.
   */
  readonly faultOf: (move: Move, state: State) => FaultKind | null;
  /** Whether the move ends a fault or needs a person: a server comes back, a cut heals, an operator steps in. */
  readonly isRepair: (move: Move, state: State) => boolean;
  /** Whether the work has succeeded, for example because the client was told that its write is saved. */
  readonly hasSucceeded: (state: State) => boolean;
  /** The move as a sentence without its full stop. `state` is the state before it. */
  readonly sentence: (move: Move, state: State) => string;
  /** What each node holds. The nodes and their names are the same in every state. */
  readonly board: (state: State) => BoardState;
  /** What a move draws on the timeline, in order. The search never calls this. */
  readonly events: (step: Transition<State, Move>) => readonly StepEvent[];
}

/**
 * Whether a state that satisfies the goal can still be reached without a further fault and without a repair. Answers
 * are remembered for each goal, so pass the same function every time.
 */
export type CanReach<State> = (goal: (state: State) => boolean) => boolean;

export interface HarmSearch<State, Move> {
  readonly system: DesignSystem<State, Move>;
  /** Writing has stopped if `!canReach(system.hasSucceeded)`. */
  readonly isHarmed: (state: State, canReach: CanReach<State>) => boolean;
  /** What has gone wrong in a harmed state and why, in a few whole sentences. */
  readonly outcome: (state: State) => string;
}

// oxlint-disable-next-line typescript/no-explicit-any -- the engine never looks inside a model's states and moves
export type AnyHarmSearch = HarmSearch<any, any>;

/** What a learner has entered. */
export interface DesignConfig {
  readonly model: string;
  readonly settings: SettingValues;
  /** The kinds of fault that the search leaves out. */
  readonly ruledOut: readonly FaultKind[];
}
