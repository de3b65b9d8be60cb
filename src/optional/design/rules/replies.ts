/**
 * Analyses one configuration in the design tool: answers its model's questions, then looks for changes that improve the
 * answers. It contains no worker or threading code.
 */
import { assert } from '#base/assert.ts';
import { findAlternatives, type Alternative } from './alternatives.ts';
import { computeDesignAnswers, type DesignAnswers } from './answers.ts';
import { designModels } from './catalog.ts';
import type { ChangeRule } from './change-rules.ts';
import { findCombinations, type Combinations } from './combinations.ts';
import type { DesignConfig } from './model.ts';

export interface DesignRequest {
  /** The configuration to analyse. Its settings must be complete and valid. */
  readonly setUp: DesignConfig;
  /** The course's suggested changes, from which the alternatives are built. */
  readonly changes: readonly ChangeRule[];
}

/** Replies arrive in this order, so the page can show each one while the next is still being computed. */
export type DesignReply =
  | { readonly kind: 'answers'; readonly answers: DesignAnswers }
  /** The alternatives that apply a single change rule. */
  | { readonly kind: 'singles'; readonly singles: readonly Alternative[] }
  | { readonly kind: 'combinations'; readonly combinations: Combinations };

export async function analyseDesign(
  { setUp, changes }: DesignRequest,
  { report }: { readonly report: (reply: DesignReply) => void },
): Promise<void> {
  const model = await designModels[setUp.model]?.();
  assert(model !== undefined, `there is a model “${setUp.model}”`);
  const answers = computeDesignAnswers(model, setUp);
  report({ kind: 'answers', answers });
  const singles = findAlternatives(model, setUp, answers.answers, changes);
  report({ kind: 'singles', singles });
  report({ kind: 'combinations', combinations: findCombinations(model, setUp, answers.answers, changes, singles) });
}
