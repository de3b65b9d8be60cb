/** The checks, times and samples of each action. docs/how-to/add-a-step-action.md says how to add one. */
import type { AnswerTo } from '#content/actions/actions.ts';
import type { ActionKind, Ask, AskOf } from '#content/lessons/step.ts';
import type { ActionForAuthors } from './action-authoring.ts';
import { chooseForAuthors } from './actions/choose.ts';
import { dialForAuthors } from './actions/dial.ts';
import { moveForAuthors } from './actions/move.ts';
import { ownWordsForAuthors } from './actions/own-words.ts';
import { pointForAuthors } from './actions/point.ts';
import { predictForAuthors } from './actions/predict.ts';

export const actionsForAuthors: { readonly [Kind in ActionKind]: ActionForAuthors<AskOf<Kind>, AnswerTo<Kind>> } = {
  choose: chooseForAuthors,
  point: pointForAuthors,
  dial: dialForAuthors,
  predict: predictForAuthors,
  move: moveForAuthors,
  'own-words': ownWordsForAuthors,
};

export const actionOf = ({ kind }: Ask) => actionsForAuthors[kind] as ActionForAuthors<Ask, unknown>;
