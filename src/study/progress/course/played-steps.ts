/** Which extra steps a learner has played. Their answers say so, also those that were given before the steps became extra. */
import type { PromptRow } from '#study/progress/projections/rows.ts';

/** The fragment that opens a section at its first extra step that is not played yet. */
export const EXTRA_STEPS_FRAGMENT = 'extra-steps';

/** Something is stored under this name when a learner passes an extra step without answering it. */
export const seenStepKey = (step: string): string => `seen:${step}`;

/** The names of the steps, as in `section#step`. */
export const getPlayedSteps = (rows: readonly PromptRow[]): ReadonlySet<string> =>
  new Set(rows.map(({ prompt }) => prompt.replace(/#(step|seen):/, '#')));

/** Whether the learner has been through what teaches a card or a question: its extra step, or else its section. */
export const isTaught = (
  { section = '', extraStep }: { readonly section?: string; readonly extraStep?: string | undefined },
  sections: ReadonlySet<string>,
  played: ReadonlySet<string>,
): boolean => (extraStep === undefined ? sections.has(section) : played.has(extraStep));
