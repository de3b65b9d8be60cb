/**
 * A subject is the small part of a design model that a module's core teaches, in the words of that core. It holds no
 * verdict: `npm run content:drills` searches each of its set-ups and stores the runs, so that drills load no model.
 */

export interface DrillSubject<Threat extends string = string> {
  /** The id of the design model. */
  readonly model: string;
  /** Opens every question. */
  readonly scene: string;
  readonly caption: string;
  /** The model's settings that are the same in all drills, where they differ from its defaults. */
  readonly fixed: DrillConfig;
  readonly settings: readonly SubjectSetting[];
  readonly threats: Readonly<Record<Threat, SubjectThreat>>;
}

/** The value of each setting, by its id in the model. */
export type DrillConfig = Readonly<Record<string, string>>;

interface SubjectSetting {
  readonly id: string;
  readonly name: string;
  /** From the weakest to the strongest. */
  readonly choices: readonly SubjectChoice[];
}

export interface SubjectChoice {
  readonly value: string;
  readonly text: string;
  /** How a colleague would propose it. Without this, nobody does. */
  readonly proposal?: string;
  /** Whether it does another harm than the one that it stops, so that it must never be the right answer. */
  readonly isBadAdvice?: boolean;
  /** Whether it's only safe from the faults that a question happens to ask about, so fresh drills never approve of it. */
  readonly isFragile?: boolean;
}

/** A harm, and the faults that may lead to it. */
export interface SubjectThreat {
  /** The id of the model's question. */
  readonly question: string;
  /** The kind of fault and how many of them may strike. If absent, nothing fails. */
  readonly faults?: readonly [kind: string, most: number];
  /** Says in a sentence what it takes to be safe from it. */
  readonly rule: string;
  /** Whether the answer would rest on something that the question does not show. Such set-ups are not asked. */
  readonly isUnclearIn?: (setUp: DrillConfig) => boolean;
}

/** Every combination of the subject's choices, in the order in which their runs are stored. */
export const listSubjectConfigs = ({ settings }: DrillSubject): readonly DrillConfig[] =>
  settings.reduce<readonly DrillConfig[]>(
    (setUps, { id, choices }) => setUps.flatMap((setUp) => choices.map(({ value }) => ({ ...setUp, [id]: value }))),
    [{}],
  );

export const isUnambiguousCase = (subject: DrillSubject, setUp: DrillConfig, threats: readonly string[]): boolean =>
  !threats.some((threat) => subject.threats[threat]?.isUnclearIn?.(setUp));

export const hasFragileChoice = ({ settings }: DrillSubject, setUp: DrillConfig): boolean =>
  settings.some(({ id, choices }) => choices.some(({ value, isFragile }) => isFragile && value === setUp[id]));

export const buildConfigGrid = ({ caption, settings }: DrillSubject, setUp: DrillConfig) => ({
  caption,
  rows: settings.map(({ id, name, choices }) => ({
    name,
    cells: choices.filter(({ value }) => value === setUp[id]).map(({ text }) => ({ text })),
  })),
});
