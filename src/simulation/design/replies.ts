/** Answers the questions about a set-up, and then compares it with its alternatives. It knows nothing about threads. */
import { assert } from '#base/assert.ts';
import { alternativesFor, type Alternative } from './alternatives.ts';
import { answersFor, type DesignAnswers } from './answers.ts';
import { designModels } from './catalog.ts';
import type { ChangeRule } from './change-rules.ts';
import { combinationsFor, type Combinations } from './combinations.ts';
import type { SetUp } from './model.ts';

export interface DesignRequest {
  /** Its settings must be complete and not refused. */
  readonly setUp: SetUp;
  readonly changes: readonly ChangeRule[];
}

/** They come in this order, so that the page can show each while the next is still being worked out. */
export type DesignReply =
  | { readonly kind: 'answers'; readonly answers: DesignAnswers }
  | { readonly kind: 'singles'; readonly singles: readonly Alternative[] }
  | { readonly kind: 'combinations'; readonly combinations: Combinations };

export async function* designReplies({ setUp, changes }: DesignRequest): AsyncGenerator<DesignReply> {
  const model = await designModels[setUp.model]?.();
  assert(model !== undefined, `there is a model “${setUp.model}”`);
  const answers = answersFor(model, setUp);
  yield { kind: 'answers', answers };
  const singles = alternativesFor(model, setUp, answers.answers, changes);
  yield { kind: 'singles', singles };
  yield { kind: 'combinations', combinations: combinationsFor(model, setUp, answers.answers, changes, singles) };
}
