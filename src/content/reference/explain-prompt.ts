import * as z from 'zod';
import { paragraphRef, slug } from '../ids.ts';
import { answerPoints, type OwnWords } from '#content/lessons/own-words.ts';
import { sharedKeys } from '../shared-keys.ts';

/** A question on a key concept that reviews ask the learner to answer in their own words. */
export const sourceExplainPrompt = z.strictObject({
  id: sharedKeys.id,
  paragraph: paragraphRef.describe(
    'The step that teaches the answer, as section-id#step-id. If it’s an own-words step, leave out “prompt” and “points” to reuse the step’s.',
  ),
  prompt: sharedKeys.prompt.optional(),
  points: answerPoints.optional(),
  sources: z.array(slug).default([]).describe('The ids of the sources that support the points.'),
});

export type SourceExplainPrompt = z.infer<typeof sourceExplainPrompt>;

/** What the planner needs to know about a prompt. */
export interface ExplainPromptSummary {
  /** The ID of the card row that has its schedule, in the form `explain:<concept>/<id>`. */
  readonly id: string;
  readonly concept: string;
  readonly pointIds: readonly string[];
}

export interface ExplainPrompt extends Omit<ExplainPromptSummary, 'pointIds'>, Pick<OwnWords, 'prompt' | 'points'> {
  /** The URL of the step that teaches the answer. */
  readonly lessonPath: string;
}
