import type { ActionRules } from './action-rules.ts';
import type { AskOf } from '#content/lessons/step.ts';

export interface MadeMoves {
  /** The number of each move among all that were possible. */
  readonly moves: readonly number[];
  /** The stage asks the simulator and says so here, because these rules are loaded with every lesson. */
  readonly hasReachedGoal: boolean;
  /** The step's reply to the losing move, where the simulator is at hand to pick it. The log does not keep it. */
  readonly reply?: string | undefined;
}

export const moveRules: ActionRules<AskOf<'move'>, MadeMoves> = {
  marking: {
    solution: (ask) => ({ moves: movesOfSolution(ask), hasReachedGoal: true }),
    isRight: (_ask, { hasReachedGoal }) => hasReachedGoal,
    mistake: ({ missed }, { reply }) => ({ why: reply ?? missed }),
    toLog: ({ moves }) => moves.join(' '),
    fromLog: (choice, isRight) => ({ moves: choice.split(' ').filter(Boolean).map(Number), hasReachedGoal: isRight }),
  },
  told: ({ solution = [] }) => ({ answer: solution.map(({ sentence }) => `${sentence}.`).join(' ') }),
};

export const movesOfSolution = ({ solution = [] }: AskOf<'move'>): readonly number[] =>
  solution.map(({ index }) => index);
