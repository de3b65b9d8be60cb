/**
 * In an `own-words` action, the learner writes an answer and compares it with a model answer. The app doesn't mark it.
 */
import type { StepActionOf } from '#content/lessons/step.ts';
import type { ActionAuthoring } from '../action-authoring.ts';

export const ownWordsAuthoring: ActionAuthoring<StepActionOf<'own-words'>, never> = {
  picture: 'optional',
  isHandsOn: false,
  usesSimulator: false,
  // The learner answers and then grades a card.
  seconds: 30,
  textsRead: ({ points }) => points.map(({ text }) => text),
  // The lint rules for blocks already check this kind of question, wherever it appears.
  issues: () => [],
  sample: {
    kind: 'own-words',
    prompt: 'Why do ferries wait?',
    points: ['tide', 'wind'].map((id) => ({ id, text: `They mind the ${id}.` })),
    card: 'wait-for-the-tide',
  },
  wrongAnswers: null,
  enter: (driver) => driver.press('Compare my answer'),
};
