import type { PlannedText } from './plan-text.ts';

/** Whether the import rewrites the question or answer of a stored card. If so, the preview shows both versions. */
export const changesSides = ({ mine, outcome }: PlannedText): boolean =>
  mine !== undefined && ['prompt', 'answer'].some((side) => outcome.edit?.texts?.[side] !== undefined);
