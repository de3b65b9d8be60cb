import type { ActionRules } from './action-rules.ts';
import type { StepActionOf } from '#content/lessons/step.ts';

/** The answer to a `move` action, in which the learner plays moves on a simulated cluster to reach a goal. */
export interface MoveAnswer {
  /** Each move's index in the list of moves that were possible at that point. */
  readonly moves: readonly number[];
  /**
   * The view gets this from the simulator. These rules can't import the simulator themselves, because every lesson
   * would then have to load it.
   */
  readonly hasReachedGoal: boolean;
  /**
   * The feedback on the move that put the goal out of reach. It's only set by callers that have the simulator, and it
   * isn't logged.
   */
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
