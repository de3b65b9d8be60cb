import { levels, type Level } from '#study/assessment/drill-metadata.ts';

export interface DrillAnswer {
  readonly level: Level;
  readonly isRight: boolean;
}

/** The level falls after a miss. It rises after two right answers in a row, because one may have been a lucky guess. */
export function nextLevel(answers: readonly DrillAnswer[]): Level {
  const last = answers.at(-1);
  if (last === undefined) return 1;
  const movedBy = (step: number) => levels.find((level) => level === last.level + step) ?? last.level;
  if (!last.isRight) return movedBy(-1);
  const before = answers.at(-2);
  return before?.isRight && before.level === last.level ? movedBy(1) : last.level;
}
