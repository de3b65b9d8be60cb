import { drillLevels, type DrillLevel } from '#study/assessment/drill-metadata.ts';

export interface DrillAnswer {
  readonly level: DrillLevel;
  readonly isRight: boolean;
}

/** The level falls after a miss. It rises after two right answers in a row, because one may have been a lucky guess. */
export function chooseNextLevel(answers: readonly DrillAnswer[]): DrillLevel {
  const last = answers.at(-1);
  if (last === undefined) return 1;
  const movedBy = (step: number) => drillLevels.find((level) => level === last.level + step) ?? last.level;
  if (!last.isRight) return movedBy(-1);
  const before = answers.at(-2);
  return before?.isRight && before.level === last.level ? movedBy(1) : last.level;
}
