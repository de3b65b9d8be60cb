/**
 * Tracks which extra steps a learner has played. This is derived from their answers, including answers given before
 * those steps became extra steps.
 */
import type { PromptRow } from '#study/progress/projections/rows.ts';

/** The URL fragment that opens a section at its first unplayed extra step. */
export const EXTRA_STEPS_FRAGMENT = 'extra-steps';

/** A prompt is logged under this key when a learner moves past an extra step without answering it. */
export const seenStepKey = (step: string): string => `seen:${step}`;

/** Returns the steps that were answered or seen, in the form `section#step`. */
export const getPlayedSteps = (rows: readonly PromptRow[]): ReadonlySet<string> =>
  // Prompt keys look like `section#step:id` or `section#seen:id`. Both become `section#id`.
  new Set(rows.map(({ prompt }) => prompt.replace(/#(step|seen):/, '#')));

/**
 * Whether the learner has been taught a card or question: by its extra step if it has one, and otherwise by its
 * section.
 */
export const isTaught = (
  { section = '', extraStep }: { readonly section?: string; readonly extraStep?: string | undefined },
  finishedSections: ReadonlySet<string>,
  playedSteps: ReadonlySet<string>,
): boolean => (extraStep === undefined ? finishedSections.has(section) : playedSteps.has(extraStep));
