import type { MadeMoves } from '#content/actions/move.ts';
import type { AskOf } from '#content/lessons/step.ts';
import type { ActionForAuthors } from '../action-authoring.ts';
import { presentMoveAsk } from '#authoring/legacy-wordings/games.ts';
import { issueAt } from '../issue.ts';
import { missOf, solutionOf } from '../prove/step-moves.ts';

export const moveForAuthors: ActionForAuthors<AskOf<'move'>, MadeMoves> = {
  picture: 'own',
  isHandsOn: true,
  usesSimulator: true,
  seconds: 10,
  textsRead: () => [],
  issues: (ask) => {
    const solution = solutionOf(ask.value);
    return solution.ok ? [] : [issueAt(ask, '', solution.error)];
  },
  inPresentWords: presentMoveAsk,
  solved: (ask) => {
    const solution = solutionOf(ask);
    return solution.ok ? { ...ask, solution: solution.value } : ask;
  },
  sample: {
    kind: 'move',
    prompt: 'How does the customer get charged?',
    system: {
      protocol: 'request-response',
      options: { retries: 0, answersLater: false },
      budget: { crashes: 0, drops: 1 },
      moves: ['request', 'deliver', 'drop'],
    },
    goal: { atLeast: 1, of: 'charges' },
    moves: 3,
    missed: 'The request has to arrive.',
  },
  wrongAnswers: (ask) => {
    const { moves, reply } = missOf(ask);
    return [{ moves: moves.map(({ index }) => index), hasReachedGoal: false, reply }];
  },
  enter: async (reader, ask, { hasReachedGoal }) => {
    for (const { sentence } of hasReachedGoal ? (ask.solution ?? []) : missOf(ask).moves) await reader.move(sentence);
  },
  retry: async (reader, ask) => {
    for (let left = missOf(ask).moves.length; left > 0; left--) await reader.press('Undo');
  },
  awaited: '[data-board]',
};
