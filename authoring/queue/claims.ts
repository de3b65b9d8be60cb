/**
 * An answer in a step can make claims about queues, such as `storm/goodput > 250`. The queue model then decides whether
 * that answer is correct.
 */
import { failed, ok, type Result } from '#base/result.ts';
import { describeMissingMetric, type QueueResults } from './quotations.ts';

interface Answer {
  readonly id: string;
  readonly isRight?: boolean | undefined;
  readonly claims?: readonly string[] | undefined;
}

/** A step's `ask`, as the author wrote it. */
export interface AskWithQueueClaims {
  readonly options?: readonly Answer[] | undefined;
  readonly targets?: readonly Answer[] | undefined;
  readonly positions?: readonly Answer[] | undefined;
  /** If several of a dial's positions satisfy their claims, which one is correct. By default, they all are. */
  readonly wanted?: 'first' | 'last' | undefined;
}

/** Matches `<queue>/<metric> <operator> <threshold>`. */
const CLAIM_PATTERN = /^([^/\s]+)\/(\S+) ([<>]) (\d+(?:\.\d+)?)$/;

/** Returns the key of the list whose answers have `claims`, or `undefined` if there's no such list. */
export const findClaimListKey = (ask: AskWithQueueClaims): 'options' | 'targets' | 'positions' | undefined =>
  (['options', 'targets', 'positions'] as const).find((listKey) => ask[listKey]?.some(({ claims }) => claims));

/**
 * Returns the answers with `isRight` set from the model's results. An answer must satisfy all its claims, and `wanted`
 * can then pick the first or last such answer. It fails if an answer has no claims, a claim can't be decided, or no
 * answer is correct.
 */
export function resolveQueueClaims(
  answers: readonly Answer[],
  wanted: AskWithQueueClaims['wanted'],
  results: QueueResults,
): Result<readonly Answer[], string> {
  const satisfiedAnswers: Answer[] = [];
  for (const answer of answers) {
    if (!answer.claims) return failed(`the model decides this question, so “${answer.id}” needs “claims” too`);
    const verdicts = answer.claims.map((claim) => evaluateClaim(claim, results));
    const failure = verdicts.find((verdict) => !verdict.ok);
    if (failure) return failure;
    if (verdicts.every((verdict) => verdict.ok && verdict.value)) satisfiedAnswers.push(answer);
  }
  if (satisfiedAnswers.length === 0) return failed('the model makes no answer right');
  const correctAnswers = {
    first: satisfiedAnswers.slice(0, 1),
    last: satisfiedAnswers.slice(-1),
    all: satisfiedAnswers,
  }[wanted ?? 'all'];
  return ok(answers.map((answer) => ({ ...answer, isRight: correctAnswers.includes(answer) || undefined })));
}

/**
 * Returns whether the claim holds. It fails if the claim is malformed, names an unknown metric, or depends on the seed.
 */
function evaluateClaim(claim: string, results: QueueResults): Result<boolean, string> {
  const [, queueId, metric, operator, threshold] = CLAIM_PATTERN.exec(claim) ?? [];
  if (!queueId || !metric) return failed(`a claim is written like “storm/goodput > 250”, and not “${claim}”`);
  const range = results.get(queueId)?.figures[metric];
  if (!range) return failed(describeMissingMetric(results, queueId, metric));
  // The range is [min, mean, max] across the seeds.
  const [min, , max] = range;
  const holdsFor = (value: number): boolean =>
    operator === '<' ? value < Number(threshold) : value > Number(threshold);
  if (holdsFor(min) === holdsFor(max)) return ok(holdsFor(min));
  return failed(`“${claim}” depends on the seed, because the runs give ${min} to ${max}; ask about a clearer case`);
}
