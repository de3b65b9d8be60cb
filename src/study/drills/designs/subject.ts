/**
 * A subject is the scenario behind a design drill: the subset of a design model (such as the lock or PostgreSQL model)
 * that a module's main steps teach, in their wording. It doesn't say which configurations are safe.
 *
 * `npm run content:drills` model-checks every configuration ahead of time and stores the results, so drills needn't
 * load the model.
 */

export interface DrillSubject<Threat extends string = string> {
  /** The ID of the design model. */
  readonly model: string;
  /** The text that opens every question. */
  readonly scene: string;
  /** The caption of the grid that shows the configuration. */
  readonly caption: string;
  /** Model settings that are the same in every drill, listed only if they differ from the model's defaults. */
  readonly fixed: DrillConfig;
  /** The settings that vary between drills. */
  readonly settings: readonly SubjectSetting[];
  /** The things that can go wrong, keyed by threat ID. */
  readonly threats: Readonly<Record<Threat, SubjectThreat>>;
}

/**
 * An identity function that infers the threat IDs as a type.
 *
 * A stored answer identifies its drill by a seed. Once a subject is released, its choices, its threats and their order
 * mustn't change, or the same seed would produce a different question. It's safe to add a threat that no family asks
 * about.
 */
export const defineSubject = <Threat extends string>(subject: DrillSubject<Threat>) => subject;

/** The value of each setting, keyed by the setting's ID in the model. */
export type DrillConfig = Readonly<Record<string, string>>;

interface SubjectSetting {
  /** The setting's ID in the model. */
  readonly id: string;
  /** The label of its row in the grid. */
  readonly name: string;
  /** Ordered from weakest to strongest. */
  readonly choices: readonly SubjectChoice[];
}

export interface SubjectChoice {
  /** The setting's value in the model. */
  readonly value: string;
  /** The label that the grid shows for this value. */
  readonly text: string;
  /**
   * How a colleague would word this choice as a suggestion. A choice without a proposal is never offered as an option.
   */
  readonly proposal?: string;
  /** Whether the choice prevents one harm but causes another, so it must never be the correct answer. */
  readonly isBadAdvice?: boolean;
  /**
   * Whether the choice survives the faults in a drill but is unsafe in general. A drill whose correct answer recommends
   * it is withdrawn (see `DrillFamily.isWithdrawn`).
   */
  readonly isFragile?: boolean;
}

/** A harm (a bad outcome, such as a lost write), and the faults that can lead to it. */
export interface SubjectThreat {
  /** The ID of the design model's question about this harm. */
  readonly question: string;
  /** The kind of fault, and the maximum number that can occur. If omitted, nothing fails. */
  readonly faults?: readonly [kind: string, most: number];
  /** One sentence that explains what it takes to be safe from this threat. */
  readonly rule: string;
  /** A clause that warns of this threat, such as "a crash could lead to a second charge". */
  readonly risk: string;
  /**
   * Says why the threat can't occur, given a configuration for which the search found no run. A threat without it is
   * only used in warnings, and can't be asked about.
   */
  readonly explainSafety?: (config: DrillConfig) => string;
  /**
   * Whether the answer is ambiguous for this configuration, because it depends on something that the question doesn't
   * show. Such configurations are never asked about.
   */
  readonly isUnclearIn?: (config: DrillConfig) => boolean;
}

/**
 * Lists every combination of the subject's choices. The stored results (see `stored-run.ts`) are indexed by position in
 * this list, so they no longer match if settings or choices are reordered.
 */
export const listSubjectConfigs = ({ settings }: DrillSubject): readonly DrillConfig[] =>
  settings.reduce<readonly DrillConfig[]>(
    (configs, { id, choices }) => configs.flatMap((config) => choices.map(({ value }) => ({ ...config, [id]: value }))),
    [{}],
  );

/** Whether the configuration can be asked about for all of these threats (see `isUnclearIn`). */
export const isUnambiguousCase = (subject: DrillSubject, config: DrillConfig, threats: readonly string[]): boolean =>
  !threats.some((threat) => subject.threats[threat]?.isUnclearIn?.(config));

export const hasFragileChoice = ({ settings }: DrillSubject, config: DrillConfig): boolean =>
  settings.some(({ id, choices }) => choices.some(({ value, isFragile }) => isFragile && value === config[id]));

export const buildConfigGrid = ({ caption, settings }: DrillSubject, config: DrillConfig) => ({
  caption,
  rows: settings.map(({ id, name, choices }) => ({
    name,
    cells: choices.filter(({ value }) => value === config[id]).map(({ text }) => ({ text })),
  })),
});
