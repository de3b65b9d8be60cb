/**
 * The course has a caveat (an `Assumption`) for harms that can take fewer faults in practice than in the model. This
 * file looks those up, so that no headline or label is more reassuring than its caveat.
 */
import type { DesignPage } from '#content/compiled.ts';
import type { Assumption } from '#content/simulations/design.ts';
import type { DesignAnswer } from '#optional/design/rules/answers.ts';
import { matchesCondition } from '#optional/design/rules/condition.ts';
import type { SettingValues } from '#optional/design/rules/model.ts';
import { countFindingFaults } from '#optional/design/rules/risks.ts';

/** A harm that takes fewer faults outside the model than inside it. */
export interface OutsideRisk {
  readonly answer: DesignAnswer;
  /** The fewest faults that can cause the harm outside the model: 0 or 1. */
  readonly faults: number;
}

/** Returns the question's first assumption whose `when` condition matches the settings. */
export const findMatchingAssumption = (
  { assumes }: DesignPage,
  settings: SettingValues,
  questionId: string,
): Assumption | undefined => assumes?.[questionId]?.find(({ when = {} }) => matchesCondition(when, settings));

/**
 * Returns `null` unless the harm takes fewer faults outside the model than inside it. It compares with the run that
 * loses no zone, because one server fault is still less than a whole lost zone.
 */
export function findOutsideRisk(page: DesignPage, settings: SettingValues, answer: DesignAnswer): OutsideRisk | null {
  const faults = findMatchingAssumption(page, settings, answer.question.id)?.fewestFaults;
  return faults !== undefined && faults < countFindingFaults(answer.servers) ? { answer, faults } : null;
}

/**
 * Whether the search found no way to cause the harm with at most one fault, apart from a lost zone. That sounds
 * reassuring, so the harm's caveat is shown in its own row rather than with the risks outside the model.
 */
export const survivesOneServerFault = ({ servers }: DesignAnswer): boolean => countFindingFaults(servers) > 1;
