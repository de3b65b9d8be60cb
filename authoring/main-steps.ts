/** A section's main steps finish it. Those from `extra.from` on are optional, together with their cards and questions. */
import type { Section } from '#content/lessons/section.ts';
import type { Step } from '#content/lessons/step.ts';

export function listMainSteps({ steps = [], extra }: Section): readonly Step[] {
  const first = steps.findIndex(({ id }) => id === extra?.from);
  return first < 0 ? steps : steps.slice(0, first);
}

export const listExtraSteps = (section: Section): readonly Step[] =>
  (section.steps ?? []).slice(listMainSteps(section).length);

/** Whether a reference such as `section#block` leads to an extra step of this section. */
export const refersToExtraStep = (section: Section, ref: string): boolean =>
  listExtraSteps(section).some(({ id, replaces = [] }) =>
    [id, ...replaces].some((name) => ref === `${section.id}#${name}`),
  );
