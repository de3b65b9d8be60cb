import { drillLevels, type DrillLevel } from '#study/assessment/drill-metadata.ts';

export interface DrillAnswer {
  readonly level: DrillLevel;
  readonly isRight: boolean;
}

/**
 * Returns the level for the next drill, given the answers so far, oldest first. It starts at 1 and drops after a miss.
 * It only rises after two correct answers in a row at the current level, because one could be a lucky guess.
 */
export function chooseNextLevel(answers: readonly DrillAnswer[]): DrillLevel {
  const lastAnswer = answers.at(-1);
  if (lastAnswer === undefined) return 1;
  const shiftLevel = (step: number) =>
    drillLevels.find((level) => level === lastAnswer.level + step) ?? lastAnswer.level;
  if (!lastAnswer.isRight) return shiftLevel(-1);
  const previousAnswer = answers.at(-2);
  return previousAnswer?.isRight && previousAnswer.level === lastAnswer.level ? shiftLevel(1) : lastAnswer.level;
}
