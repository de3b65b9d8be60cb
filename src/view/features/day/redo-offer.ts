import type { RedoSuggestion } from '#study/planner/redo.ts';
import type { ActionLink } from './task-labels.ts';

export interface RedoOffer extends ActionLink {
  readonly title: string;
  readonly reason: string;
}

/** The path names no step, because a link to a step shows its answer instead of asking it. */
export const describeRedo = ({ module, section, conceptName, missedCards }: RedoSuggestion): RedoOffer => ({
  title: section.title,
  reason: `${conceptName}: you’ve missed ${missedCards} of its cards twice in a row.`,
  label: 'Redo the section',
  path: `/learn/${module.id}/${section.id}/`,
});
