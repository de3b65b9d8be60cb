/**
 * Answers a design model's questions for one configuration, then compares it with its alternatives. This file contains
 * no worker or threading code.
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
  readonly changes: readonly ChangeRule[];
}

/** Replies arrive in this order, so the page can show each one while the next is still being computed. */
export type DesignReply =
  | { readonly kind: 'answers'; readonly answers: DesignAnswers }
  /** The alternatives that make a single change. */
  | { readonly kind: 'singles'; readonly singles: readonly Alternative[] }
  | { readonly kind: 'combinations'; readonly combinations: Combinations };

export async function* generateDesignReplies({ setUp, changes }: DesignRequest): AsyncGenerator<DesignReply> {
  const model = await designModels[setUp.model]?.();
  assert(model !== undefined, `there is a model “${setUp.model}”`);
  const answers = computeDesignAnswers(model, setUp);
  yield { kind: 'answers', answers };
  const singles = findAlternatives(model, setUp, answers.answers, changes);
  yield { kind: 'singles', singles };
  yield { kind: 'combinations', combinations: findCombinations(model, setUp, answers.answers, changes, singles) };
}
