/** The counts that the small print of a set-up names, so that no headline or label is more comforting than that. */
import type { DesignPage } from '#content/compiled.ts';
import type { Assumption } from '#content/simulations/design.ts';
import type { DesignAnswer } from '#simulation/design/answers.ts';
import { matchesCondition } from '#simulation/design/condition.ts';
import type { SettingValues } from '#simulation/design/model.ts';
import { countFindingFaults } from '#simulation/design/risks.ts';

/** A harm that takes fewer faults outside the model than in it. */
export interface OutsideRisk {
  readonly answer: DesignAnswer;
  readonly faults: number;
}

export const findMatchingAssumption = (
  { assumes }: DesignPage,
  settings: SettingValues,
  question: string,
): Assumption | undefined => assumes?.[question]?.find(({ when = {} }) => matchesCondition(when, settings));

/** One fault of a server counts as less than a lost zone here. */
export function findOutsideRisk(page: DesignPage, settings: SettingValues, answer: DesignAnswer): OutsideRisk | null {
  const faults = findMatchingAssumption(page, settings, answer.question.id)?.fewestFaults;
  return faults !== undefined && faults < countFindingFaults(answer.servers) ? { answer, faults } : null;
}

/** A harm that takes several faults or a whole zone sounds reassuring, so its row states its own exception. */
export const survivesOneServerFault = ({ servers }: DesignAnswer): boolean => countFindingFaults(servers) > 1;
