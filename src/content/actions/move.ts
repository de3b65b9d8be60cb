import type { ActionRules } from './action-rules.ts';
import type { StepActionOf } from '#content/lessons/step.ts';

export interface MoveAnswer {
  /** The number of each move among all that were possible. */
  readonly moves: readonly number[];
  /** The stage asks the simulator and says so here, because these rules are loaded with every lesson. */
  readonly hasReachedGoal: boolean;
  /** The step's reply to the losing move, where the simulator is at hand to pick it. The log does not keep it. */
  readonly reply?: string | undefined;
}

export const moveRules: ActionRules<StepActionOf<'move'>, MoveAnswer> = {
  marking: {
    solution: (ask) => ({ moves: getSolutionMoveIndexes(ask), hasReachedGoal: true }),
    isRight: (_ask, { hasReachedGoal }) => hasReachedGoal,
    mistake: ({ missed }, { reply }) => ({ why: reply ?? missed }),
    toLog: ({ moves }) => moves.join(' '),
    fromLog: (choice, isRight) => ({ moves: choice.split(' ').filter(Boolean).map(Number), hasReachedGoal: isRight }),
  },
  describe: ({ solution = [] }) => ({ answer: solution.map(({ sentence }) => `${sentence}.`).join(' ') }),
};

export const getSolutionMoveIndexes = ({ solution = [] }: StepActionOf<'move'>): readonly number[] =>
  solution.map(({ index }) => index);
