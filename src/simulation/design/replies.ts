/** Answers the questions about a set-up, and then compares it with its alternatives. It knows nothing about threads. */
import { assert } from '#base/assert.ts';
import { findAlternatives, type Alternative } from './alternatives.ts';
import { computeDesignAnswers, type DesignAnswers } from './answers.ts';
import { designModels } from './catalog.ts';
import type { ChangeRule } from './change-rules.ts';
import { findCombinations, type Combinations } from './combinations.ts';
import type { DesignConfig } from './model.ts';

export interface DesignRequest {
  /** Its settings must be complete and not refused. */
  readonly setUp: DesignConfig;
  readonly changes: readonly ChangeRule[];
}

/** They come in this order, so that the page can show each while the next is still being worked out. */
export type DesignReply =
  | { readonly kind: 'answers'; readonly answers: DesignAnswers }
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
