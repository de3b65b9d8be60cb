import type { RedoSuggestion } from '#study/planner/redo.ts';
import type { ActionLink } from './task-labels.ts';

export interface RedoOffer extends ActionLink {
  readonly title: string;
  readonly reason: string;
}

/**
 * Builds the offer to redo a section. Its path has no step, because a link to a step shows the answer instead of asking
 * the question.
 */
export const describeRedo = ({ module, section, conceptName, missedCards }: RedoSuggestion): RedoOffer => ({
  title: section.title,
  reason: `${conceptName}: you’ve missed ${missedCards} of its cards twice in a row.`,
  label: 'Redo the section',
  path: `/learn/${module.id}/${section.id}/`,
});
