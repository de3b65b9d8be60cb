import type { Confidence } from '#study/assessment/response.ts';

export const confidenceLabels: Readonly<Record<Confidence, string>> = {
  guess: 'Guess',
  think: 'Think so',
  sure: 'Sure',
};
