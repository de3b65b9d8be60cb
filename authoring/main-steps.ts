/**
 * A learner finishes a section by doing its main steps. The steps from `extra.from` onwards are optional, and so are
 * their cards and questions.
 */
import type { Section } from '#content/lessons/section.ts';
import type { Step } from '#content/lessons/step.ts';

export function listMainSteps({ steps = [], extra }: Section): readonly Step[] {
  const firstExtraIndex = steps.findIndex(({ id }) => id === extra?.from);
  return firstExtraIndex < 0 ? steps : steps.slice(0, firstExtraIndex);
}

export const listExtraSteps = (section: Section): readonly Step[] =>
  (section.steps ?? []).slice(listMainSteps(section).length);

/** Whether a reference such as `section#step` names an extra step of this section, or a block that one has replaced. */
export const refersToExtraStep = (section: Section, ref: string): boolean =>
  listExtraSteps(section).some(({ id, replaces = [] }) =>
    [id, ...replaces].some((stepId) => ref === `${section.id}#${stepId}`),
  );
